# shellcheck shell=bash
# The action's step for a `package` before 1.6.0, whose commands cannot tie traces to models. It is the step of 1.5.0,
# unchanged, so that such a workflow keeps its verdicts. The inputs are in the environment.
set -eo pipefail
set -f # Synod expands the patterns.
fail() { echo "synod: $1"; exit 2; }
# GitHub documents workflow commands only for standard output.
exec 2>&1
# xargs reads quotes, but neither expands nor runs anything.
words=$(xargs printf '=%s\n' <<< "$args") || fail "args has an unmatched quote"
extra=()
if [[ $args = *[![:space:]]* ]]; then while IFS= read -r word; do extra+=("${word#=}"); done <<< "$words"; fi
synod() { "$RUNNER_TEMP/synod/node_modules/.bin/synod" "$1" "${extra[@]}" "${@:2}"; }
# Each path once, and none that could be taken for a bundled model.
paths() { printf '%s\n' $1 | sed -E 's,^\./(.),\1,; s,^[^./]+$,./&,' | awk 'NF && !seen[$0]++'; }
models=$(paths "$models") traces=$(paths "$traces") status=0
[ -n "$models$traces" ] || fail "set the input models or traces"
[ -n "$traces" ] || [ -z "$spec$cfg$graph$model$map" ] || fail "spec, cfg, graph, model and map need the input traces"
mkdir -p -- "$report" # The input package may name a release that does not.
# The traces need a command of their own if an input applies only to them, if they lie among models, which would
# be checked too, or if they are of Synod's replicated log (see below).
for_traces=$spec$cfg$graph$model$map,$together,$per_directory,$strict,$invariants
special_traces() (
  set +f
  shopt -s globstar 2>/dev/null || true
  for path in ${traces//\*\*./**/*.}; do
    [[ $path = /* ]] || path=./$path
    find -L "$path" -type f \( -iname '*.tla' -o -iname '*.cfg' -o -exec sh -c 'gzip -cdf "$0" | head -n 1 | grep -q \"ReplicatedLog\"' {} \; \) -print 2>/dev/null || true
  done
)
if [[ $models && $traces && $for_traces = ,false,false,true,true && -z $(special_traces) ]]; then
  synod check ${deny:+"--deny=$deny"} "--junit=$report/report.xml" "--html=$report/report.html" -- $models $traces || status=$?
  for type in xml html; do cp -- "$report/report.$type" "$report/models.$type" || status=2; done
  exit $status
fi
if [ -n "$models" ]; then
  out=$report/$([ -n "$traces" ] && echo models || echo report)
  synod check ${deny:+"--deny=$deny"} "--junit=$out.xml" "--html=$out.html" -- $models || status=$?
fi
[ -n "$traces" ] || exit $status

# An export's directory records the cfg file, but a plain TLC dump does not.
if [ "$invariants" = true ] && [ -n "$graph" ] && { [ -z "$spec" ] || { [ -z "$cfg" ] && [ ! -d "$graph" ]; }; }; then
  echo "::warning::Invariants and properties were not checked: a state graph has none. Set the inputs spec and cfg to check them."
  invariants=false
fi
options=("--junit=$report/report.xml" "--html=$report/report.html")
# As in "synod check", a trace finds its module among the models, unless two modules have one name.
module_dirs() (
  set +f
  shopt -s globstar 2>/dev/null || true
  for path in ${models//\*\*./**/*.}; do
    [[ $path = /* ]] || path=./$path
    if [ -d "$path" ]; then find "$(cd "$path" && pwd)/" -mindepth 1 \( -name '.*' -o -name node_modules \) -prune -o -iname '*.tla' -print
    elif [ -f "$path" ]; then find "$(cd "${path%/*}" && pwd)/" -maxdepth 1 -iname '*.tla'; fi | grep . ||
      find "$({ cd "$path" || cd "${path%/*}"; } 2>/dev/null && cd .. && pwd)/" -maxdepth 1 -iname '*.tla' # A cfg file may be below its module.
  done | tr -s / | sort -u | awk -F/ '{ name = $NF; sub("/[^/]*$", ""); dirs[$0]; if (name in home) { twin[$0]; twin[home[name]] } home[name] = $0 }
    END { for (dir in dirs) if (dir in twin) print "::warning::Traces cannot use the modules in " dir ", because one of them has a namesake. Set spec, or add --library to args." | "cat >&2"; else print dir }'
)
[ -n "$spec$graph$model" ] || while IFS= read -r dir; do options+=("--library=${dir#"$PWD"/}"); done < <(module_dirs)
for name in spec cfg graph model map deny; do options+=(${!name:+"--$name=${!name}"}); done
for name in together per_directory strict invariants; do
  case ${!name} in true) options+=("--${name/_/-}") ;; false) ;; *) fail "${name/_/-} must be true or false, not ${!name}" ;; esac
done
# "check" is always strict. Without a specification, it would also take the models beside the traces.
command=$([ "$strict$invariants" = truetrue ] && [ -n "$spec$graph$model$map" ] && echo check || echo validate)
if [ "$invariants$spec$graph$model$map" != true ]; then synod $command "${options[@]}" -- $traces; exit $status; fi

# The traces select their engine, and that of Synod's replicated log cannot check invariants. Until that is ruled
# out, the annotations and the job summary are held back.
summary=$(mktemp) code=
output=$(GITHUB_STEP_SUMMARY=$summary synod $command "${options[@]}" -- $traces 2>&1) || code=$?
lacks_cfg='const { executions = [] } = JSON.parse(fs.readFileSync(0, "utf8"));
  process.exitCode = executions.some((run) => run.engine === "window" && run.spec === "ReplicatedLog" && run.invariants) ? 0 : 1'
if [ "$code" = 2 ] && { GITHUB_ACTIONS= synod $command "${options[@]:2}" --json -- $traces 2>/dev/null || true; } | node -e "$lacks_cfg"; then
  echo "::warning::Validating without --invariants, which the traces of Synod's replicated log do not support. Validate any other traces in a separate step."
  synod validate "${options[@]:0:${#options[@]}-1}" -- $traces
  exit $status
fi
printf '%s\n' "$output"
cat "$summary" >> "${GITHUB_STEP_SUMMARY:-/dev/null}"
exit ${code:-$status}
