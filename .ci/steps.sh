# Timed steps, shards and the closing lines of `run` and `full`, which source this.
export CI=true

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
touch "$scratch"/{failures,times,slow}
passed=0 failed=0 skipped=0
declare -A background

# Whether a text is a shard, such as 2/4. With more than eight, the smallest step would run out of test files.
is_shard() {
  [[ $1 =~ ^([1-8])/([1-8])$ ]] && ((BASH_REMATCH[1] <= BASH_REMATCH[2]))
}

# Runs a command, and prints its time.
step() {
  local began=$SECONDS code=0 outcome=''
  printf '\n== %s\n' "$*"
  "$@" || { code=$? outcome='  FAILED'; }
  printf '%5d s  %s%s\n' $((SECONDS - began)) "$*" "$outcome" | tee -a "$scratch/times"
  return "$code"
}

# `begin NAME COMMAND…` starts a command in the background, and `await NAME` shows its output if it has failed.
begin() {
  "${@:2}" >"$scratch/$1.log" 2>&1 &
  background[$1]=$!
}

await() {
  local job=${background[$1]}
  background[$1]=''
  [ -z "$job" ] || wait "$job" || { cat "$scratch/$1.log" && false; }
}

# Runs a test command and adds up its closing lines, Vitest's or Maven's. The later steps still run after a failure.
tally() {
  local code=0 counts
  step "$@" 2>&1 | tee "$scratch/output" || code=$?
  read -ra counts < <(awk '/^[0-9]+ passed, [0-9]+ failed, [0-9]+ skipped$/ { p += $1; f += $3; s += $5 }
    /^\[[A-Z]+\] Tests run: .* Skipped: [0-9]+$/ { p += $4 - $6 - $8 - $10; f += $6 + $8; s += $10 }
    END { print p + 0, f + 0, s + 0 }' "$scratch/output")
  # A command that crashes, or runs no test, has failed although no test has.
  if ((counts[1] == 0 && (code != 0 || counts[0] == 0))); then counts[1]=1; fi
  passed=$((passed + counts[0])) failed=$((failed + counts[1])) skipped=$((skipped + counts[2]))
  sed -n 's/^slow: //p' "$scratch/output" >>"$scratch/slow"
  # A step that passes may still print expected failures.
  ((counts[1] == 0)) || first_failures <"$scratch/output" >>"$scratch/failures"
}

# A step's first three failures, so that one step cannot hide those of the next. Vitest's have the first line of their error, and its place.
first_failures() {
  sed 's/\x1b\[[0-9;]*m//g' | awk '
    /^ FAIL |^\[ERROR\] [^[]/ { if (++count <= 3) print; if (count <= 3 && /^ FAIL /) wanted = "error"; next }
    wanted == "error" { print; wanted = "place"; next }
    /^⎯/ { wanted = "" }
    wanted == "place" && /^ ❯ .*\.test\.ts:/ { print; wanted = "" }'
}

# Prints the closing lines. A skipped test fails the run.
conclude() {
  printf '\n== Slowest files\n'
  sort -rn "$scratch/slow" | awk 'NR <= 15 { printf "%5d s  %s\n", $1, $3 }'
  printf '\n== Times\n%s\n%5d s  in all\n\n' "$(cat "$scratch/times")" "$SECONDS"
  cut -c 1-300 "$scratch/failures"
  ((skipped == 0)) || echo 'Failed: no test may be skipped.'
  ((passed + failed > 0)) || echo 'Failed: this shard has no test of these parts.'
  echo "$passed passed, $failed failed, $skipped skipped"
  ((passed > 0 && failed == 0 && skipped == 0))
}
