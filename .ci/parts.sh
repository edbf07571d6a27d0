# The parts of `full`, of which `run` is the first. Each takes a shard, and leaves to the first one what cannot be split.

part_run() {
  if [[ $1 == 1/* ]]; then
    step npm run typecheck
    step npm run lint
    step npm run knip
  fi
  await_programs
  [[ $1 != 1/* ]] || tally mvn -B -ntp -f java -Dmaven.compiler.failOnWarning verify
  tally npm test -- --shard="$1"
  tally npm run test:slow -- --shard="$1"
  tally npm run test:services -- --shard="$1"
  LOCKSTEP_MYSQL_BIN=$mysql_bin tally npm run test:mysql -- --shard="$1"
  tally npm run test:browser -- --shard="$1"
}

part_long() {
  tally npm run test:long -- --shard="$1"
}

part_long-mysql() {
  LOCKSTEP_MYSQL_BIN=$mysql_bin tally npm run test:long-mysql -- --shard="$1"
}

part_boot3() {
  [[ $1 != 1/* ]] || tally mvn -B -ntp -f java/lessons -Pboot3 test
}

# `mvn verify` leaves these out. They run in a network namespace, because Seata's coordinator listens on every address.
part_java-servers() {
  [[ $1 != 1/* ]] || tally mvn -B -ntp -f java -pl seata-server,distributed -Pseata test -Dgroups=slow
}

# More seeds would tell nothing more about either of these.
part_last-release() {
  tally env -u LOCKSTEP_LONG npm run test:last-release -- --shard="$1"
}

# It runs only if it is named. The second step repeats tests of `run`, to show that no workspace needs another one's.
part_nightly() {
  [[ $1 == 1/* ]] || return 0
  LOCKSTEP_MYSQL_BIN=$mysql_bin tally npm run test:nightly
  tally env -u LOCKSTEP_LONG npm run test:workspaces -- --force --continue --log-prefix=none
}
