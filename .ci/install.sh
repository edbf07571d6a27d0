# Installs what the tests need on a clean Debian 12 with Node 26, and builds. `run` and `full` source this after `steps.sh`.

# What a test needs and does not find on the machine fails instead of being skipped.
export LOCKSTEP_REQUIRE=chromium,postgres,pgbouncer,mariadb,redis,zookeeper,etcd,etcdctl,setpriv
LOCKSTEP_REQUIRE+=,kazoo,curator,maven,java,python
LOCKSTEP_REQUIRE+=,nginx,openssl,rabbitmq,h2spec
# The same engine as Chromium's, without the cost of a window for each page.
export LOCKSTEP_CHROMIUM=/usr/bin/chromium-headless-shell
# A build is too short to gain from the optimizing compiler.
export MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}"

# Debian has no MySQL. Only the steps for MySQL may see this variable, because it replaces MariaDB.
mysql_bin=${LOCKSTEP_MYSQL_BIN:-$scratch/conda/bin}
conda=()
[ -n "${LOCKSTEP_MYSQL_BIN:-}" ] || conda+=(mysql-server=8.4)
unset LOCKSTEP_MYSQL_BIN

debian=(chromium-headless-shell fonts-dejavu-core)
debian+=(postgresql pgbouncer mariadb-server redis-server zookeeper etcd-server etcd-client)
# The manual's proxy, and its certificate.
debian+=(nginx openssl)
# ZooKeeper's own clients.
debian+=(libcurator-recipes-java python3-kazoo python3-pytest python3-mock python3-objgraph)
# The broker whose messages `lockstep race` orders.
debian+=(rabbitmq-server)
# The JDBC driver of the example of `lockstep race`.
debian+=(libmariadb-java)
# `lockstep race` finds the peers of Unix sockets with `ss`, and Seata's tests bring loopback up with `ip`.
debian+=(iproute2)

# Whether the first number that a command prints is at least this version.
is_at_least() {
  local found
  found=$("${@:2}" 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)*' | sed -n 1p) || return
  printf '%s\n' "$1" "$found" | sort --check=quiet --version-sort
}

# Debian's JDK and Maven are too old.
if ! is_at_least 25 javac --version; then
  conda+=(openjdk=25)
  export JAVA_HOME=$scratch/conda/lib/jvm
  PATH=$JAVA_HOME/bin:$PATH
fi
maven=''
if ! is_at_least 3.10 mvn --batch-mode --version; then
  maven=3.10.3
  debian+=(maven)
  PATH=$scratch/apache-maven-$maven/bin:$PATH
fi
# Debian's Go is too old. An older one from conda-forge downloads the version that go.mod names.
is_at_least 1.27 go version || conda+=(go-nocgo)
# The programs that are built here, or picked from conda's folder.
mkdir "$scratch/bin"
PATH=$scratch/bin:$PATH

install_debian() {
  dpkg -s "${debian[@]}" >/dev/null 2>&1 && return
  # The tests start their own servers, so none is started when it is installed.
  local policy=/usr/sbin/policy-rc.d
  [ -e "$policy" ] || install -m 755 /dev/stdin "$policy" <<<$'#!/bin/sh\nexit 101'
  apt-get update -q &&
    DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "${debian[@]}"
}

install_conda() {
  ((${#conda[@]} == 0)) || micromamba create -q -y -p "$scratch/conda" --override-channels -c conda-forge "${conda[@]}"
}

# Debian's Maven downloads the newer one.
install_maven() {
  JAVA_HOME= PATH=/usr/bin:/bin mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
    -Dartifact="org.apache.maven:apache-maven:$maven:tar.gz:bin" -DoutputDirectory="$scratch"
  tar -xzf "$scratch/apache-maven-$maven-bin.tar.gz" -C "$scratch"
}

# The conformance tests of HTTP/2.
install_h2spec() {
  [ ! -e "$scratch/conda/bin/go" ] || ln -s "$scratch/conda/bin/go" "$scratch/bin"
  CGO_ENABLED=0 GOBIN=$scratch/bin go -C .ci/h2spec install tool
}

install_conda_and_h2spec() {
  install_conda && install_h2spec
}

# The programs are installed in the background, until `await_programs`.
install_and_build() {
  if ((${#conda[@]} > 0)) && ! command -v micromamba >/dev/null; then
    echo "The tests need ${conda[*]} from conda-forge. Put micromamba on the PATH (see 'Micromamba Installation'" >&2
    echo "in Mamba's manual). For MySQL, you can instead set LOCKSTEP_MYSQL_BIN to the folder of your mysqld." >&2
    exit 1
  fi
  begin debian install_debian
  begin conda install_conda_and_h2spec
  step npm ci --no-audit --no-fund
  begin extras npm run extras
  step npm run build
  step await extras
}

await_programs() {
  step await debian
  step await conda
  [ -z "$maven" ] || step install_maven
}
