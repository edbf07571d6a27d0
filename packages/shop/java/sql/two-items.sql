-- With one item, a second order of one buyer would fail for want of stock.
update stock set amount = 2;
