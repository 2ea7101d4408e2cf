# shellcheck shell=bash
# The logic of .ci/run. The script that sources this file defines:
#
#   stage NAME 'PREREQUISITE…' DESCRIPTION   and a function stage_NAME, for each stage in order
#   background_stage …                       the same, for a stage that runs alongside the later ones
#   prerequisite NAME ADVICE                 and a function has_NAME, for each prerequisite
#   prepare                                  a function that runs before everything else
#   install_prerequisites NAME…              a function that tries to install the missing ones
#   gate_NAME                                a function for each stage of the gate, which runs in place of stage_NAME
#   gate_prerequisites='PREREQUISITE…'       what those functions need
#
# Stages named GROUP:PART share one job, which calls `stage_GROUP PART,…` with the selected parts.
#
# The script then calls `main "$@"`. Exit code 1: a stage failed. 2: bad usage, or a missing prerequisite.
# Lists are strings or indexed arrays, because macOS has bash 3.2.
set -euo pipefail

stages=() stage_needs=() stage_descriptions=() background_stages=''
prerequisites=() prerequisite_advice=()
selected='' allowed_missing='' missing='' running='' job_directory=''
gate_prerequisites='' gate='' left_out='' keep_going='' exit_code=0

stage() { stages+=("$1") stage_needs+=("$2") stage_descriptions+=("$3"); }
background_stage() { stage "$@" && background_stages+=" $1"; }
prerequisite() { prerequisites+=("$1") prerequisite_advice+=("$2"); }

contains() { [[ " $1 " == *" $2 "* && -n $2 && $2 != *' '* ]]; }
is_missing() { contains "$missing" "$1"; }
heading() { printf '\n== %s\n' "$*"; }
usage_error() { echo "synod: $*" >&2 && exit 2; }

usage() {
  cat <<END
usage: .ci/run [--full] [--keep-going] [--allow-missing NAME,…] [STAGE…]

Without --full or a stage, this runs the gate: the part of the stages that every change must pass.

  STAGE…                  run these stages whole; "long" stands for every long:AREA
  --full                  run every stage whole
  --keep-going            run the remaining stages after one has failed
  --allow-missing NAME,…  continue without these prerequisites, and skip what needs them
  --list                  list the stages and their prerequisites
END
}

list_stages() {
  local i
  for i in "${!stages[@]}"; do
    printf '%-15s %s%s\n' "${stages[i]}" "${stage_descriptions[i]}" "${stage_needs[i]:+ (needs ${stage_needs[i]// /, })}"
  done
}

allow_missing() {
  local name names
  [[ $1 == *[a-z]* ]] || usage_error '--allow-missing needs the names of prerequisites'
  IFS=, read -ra names <<<"$1"
  for name in "${names[@]}"; do
    contains "${prerequisites[*]}" "$name" || usage_error "unknown prerequisite \"$name\"; expected one of: ${prerequisites[*]}"
    allowed_missing+=" $name"
  done
}

select_stages() {
  local name matching=''
  for name in "${stages[@]}"; do
    if [ "$1" = "$name" ] || [ "$1" = "${name%:*}" ]; then matching+=" $name"; fi
  done
  [ -n "$matching" ] || usage_error "unknown stage \"$1\"; expected one of: ${stages[*]}"
  selected+=$matching
}

parse_arguments() {
  local action='' full=''
  while [ $# -gt 0 ]; do
    case $1 in
      --list) action=list_stages ;;
      -h | --help) action=usage ;;
      --full) full=true ;;
      --keep-going) keep_going=true ;;
      --allow-missing) allow_missing "${2-}" && shift ;;
      --allow-missing=*) allow_missing "${1#*=}" ;;
      -*) usage_error "unknown option \"$1\"; see .ci/run --help" ;;
      *) select_stages "$1" ;;
    esac
    shift
  done
  if [ -n "$action" ]; then "$action" && exit 0; fi
  if [ -n "$selected" ]; then return; fi
  if [ -n "$full" ]; then selected=${stages[*]}; else select_gate; fi
}

select_gate() {
  local name
  gate=true
  for name in "${stages[@]}"; do
    if declare -F "gate_${name%:*}" >/dev/null; then selected+=" $name"; else left_out+=" $name"; fi
  done
}

# start_job NAME COMMAND…: each job has its own process group, so that `finish` can stop its descendants too.
start_job() {
  local name=$1
  shift
  echo "$name" >>"$job_directory/started"
  set -m
  (
    set +m
    SECONDS=0
    # Not `"$@" || …`, which would turn off `set -e` inside the command.
    set +e
    (set -e && "$@")
    status=$?
    times >"$job_directory/$name.cpu"
    echo "$status $SECONDS" >"$job_directory/$name.result"
  ) </dev/null &
  set +m
  echo $! >"$job_directory/$name.pid"
  running+=" $name"
}

# Fails unless the job has recorded exit code 0, so a job that was killed fails too.
wait_for_job() {
  local status=killed
  wait "$(<"$job_directory/$1.pid")" || true
  stop_job "$1"
  running="$running " && running=${running/ $1 / }
  if [ -f "$job_directory/$1.log" ]; then heading "$1: output" && cat "$job_directory/$1.log"; fi
  if [ -f "$job_directory/$1.result" ]; then read -r status _ <"$job_directory/$1.result"; else echo 1 - >"$job_directory/$1.result"; fi
  [ "$status" = 0 ]
}

# Stops whatever is left of a job, and gives it five seconds to clean up.
stop_job() {
  local group tries
  group=$(<"$job_directory/$1.pid")
  kill -TERM -- "-$group" 2>/dev/null || return 0
  for ((tries = 0; tries < 50; tries++)); do
    kill -0 -- "-$group" 2>/dev/null || return 0
    sleep 0.1
  done
  kill -KILL -- "-$group" 2>/dev/null || true
}

# Prints those of the prerequisites that are missing.
find_missing() {
  local name
  for name in "$@"; do "has_$name" >/dev/null 2>&1 </dev/null || printf '%s ' "$name"; done
}

# shellcheck disable=SC2086
check_prerequisites() {
  local i name needed='' refused=''
  for i in "${!stages[@]}"; do
    contains "$selected" "${stages[i]}" || continue
    for name in ${stage_needs[i]}; do contains "$needed" "$name" || needed+=" $name"; done
  done
  if [ -n "$gate" ]; then needed=$gate_prerequisites; fi
  missing=$(find_missing $needed)
  if [ -n "$missing" ]; then
    heading "install: $missing"
    start_job install install_prerequisites $missing
    # Only the check below decides.
    wait_for_job install || true
    missing=$(find_missing $missing)
  fi
  for i in "${!prerequisites[@]}"; do
    name=${prerequisites[i]}
    if is_missing "$name" && ! contains "$allowed_missing" "$name"; then
      echo "synod: the prerequisite $name is missing: ${prerequisite_advice[i]}" >&2
      refused+=",$name"
    fi
  done
  [ -z "$refused" ] || usage_error "to run without them, pass --allow-missing ${refused#,}"
  # With this variable, the test reporter fails on every other skip.
  export SYNOD_CI_MISSING=${missing// /,}
}

has_started() { grep -qx "$1" "$job_directory/started"; }

# Prints the selected parts of a group, separated by commas.
selected_parts() {
  local name parts=''
  for name in "${stages[@]}"; do
    if [[ $name == "$1":* ]] && contains "$selected" "$name"; then parts+=",${name#*:}"; fi
  done
  echo "${parts#,}"
}

wait_for_stage() {
  if wait_for_job "$1"; then return; fi
  exit_code=1
  [ -n "$keep_going" ] || exit 1
}

run_stages() {
  local i name parts kind=stage
  if [ -n "$gate" ]; then kind=gate; fi
  for i in "${!stages[@]}"; do
    name=${stages[i]%:*}
    if ! contains "$selected" "${stages[i]}" || has_started "$name"; then continue; fi
    if contains "$background_stages" "$name" && [ "$selected" != " $name" ]; then
      heading "$name: ${stage_descriptions[i]} (in the background)"
      start_job "$name" "${kind}_$name" >"$job_directory/$name.log" 2>&1
    else
      parts=$(selected_parts "$name")
      heading "$name: ${parts:-${stage_descriptions[i]}}"
      start_job "$name" "${kind}_$name" "$parts"
      wait_for_stage "$name"
    fi
  done
  for name in $running; do wait_for_stage "$name"; done
}

print_stages_not_run() {
  local name unreached=''
  for name in $selected; do has_started "${name%:*}" || unreached+=" $name"; done
  if [ -n "$gate" ]; then echo "this was the gate; --full runs these stages whole, and also:$left_out"; fi
  if [ -n "$unreached" ]; then echo "not run, because the run ended early:$unreached"; fi
}

# Adds up the output of `times`, such as 1m2.5s. It omits processes for which their parent did not wait.
cpu_seconds() {
  awk '{ for (i = 1; i <= NF; i++) { split($i, time, "m"); sum += time[1] * 60 + time[2] } } END { printf "%.0f", sum }' "$1"
}

print_times() {
  local name status seconds cpu verdict
  heading 'times'
  printf '%-12s %7s %7s\n' stage wall CPU
  while read -r name; do
    status=stopped seconds=- cpu=-
    if [ -f "$job_directory/$name.result" ]; then read -r status seconds <"$job_directory/$name.result"; fi
    if [ -f "$job_directory/$name.cpu" ]; then cpu=$(cpu_seconds "$job_directory/$name.cpu"); fi
    case $status in 0) verdict=passed ;; stopped) verdict=stopped ;; *) verdict=FAILED ;; esac
    if [ "$name" = install ]; then verdict=''; fi
    printf '%-12s %5s s %5s s  %s\n' "$name" "$seconds" "$cpu" "$verdict"
  done <"$job_directory/started"
  times >"$job_directory/total.cpu"
  printf '%-12s %5s s %5s s\n' total "$SECONDS" "$(cpu_seconds "$job_directory/total.cpu")"
  if [ -n "$missing" ]; then echo "missing: ${missing% }"; fi
}

finish() {
  local status=$? name
  trap '' HUP INT TERM
  for name in $running; do
    stop_job "$name"
    if [ -s "$job_directory/$name.log" ]; then heading "$name: output so far" && cat "$job_directory/$name.log"; fi
  done
  print_times
  print_stages_not_run
  rm -rf "$job_directory"
  exit "$status"
}

main() {
  parse_arguments "$@"
  job_directory=$(mktemp -d)
  trap finish EXIT
  trap 'exit 129' HUP
  trap 'exit 130' INT
  trap 'exit 143' TERM
  start_job prepare prepare
  wait_for_job prepare || exit 1
  check_prerequisites
  run_stages
  exit "$exit_code"
}
