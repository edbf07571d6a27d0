create table room (id int primary key, free int not null);
create table bookings (id int auto_increment primary key, guest varchar(20), code char(36));
create table lease (id int primary key, owner varchar(20), until bigint not null);
create table audit (note varchar(20));
insert into room values (1, 1);
insert into lease values (1, '', 0);
create procedure book(name varchar(20)) insert into audit values (name);
