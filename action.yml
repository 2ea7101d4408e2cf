name: Check TLA+ models and traces
description: Installs Synod, checks TLA+ models, and checks that a program's execution traces conform to a specification.

inputs:
  models:
    description: Modules, cfg files, directories or glob patterns, separated by spaces or newlines. Each cfg file is a model
  traces:
    description: Trace files, directories or glob patterns such as traces/**/*.ndjson, separated by spaces or newlines. Each must match something
  spec:
    description: The specification of the traces, such as Your.tla. Synod compiles it, so neither Java nor a TLC export is needed
  cfg:
    description: The cfg file. For Your.tla, it defaults to Your.cfg in the same directory
  graph:
    description: A TLC export to validate against, instead of the compiled specification
  model:
    description: A model bundled with Synod to validate against, instead of your own specification
  map:
    description: A log mapping, for logs in another format
  together:
    description: 'Whether all traces belong to one run: true or false'
    default: 'false'
  separately:
    description: 'Whether each trace file is a run of its own, even if the files may be one run: true or false'
    default: 'false'
  per-directory:
    description: 'Whether the files of each directory are one run: true or false'
    default: 'false'
  allow:
    description: 'Doubts that do not fail the step, separated by commas, such as nothing-to-check'
  deny:
    description: 'Warnings that fail the step, separated by commas: their names, or suspicious for all'
  args:
    description: More options, such as --timeout 600 --constant 'Node={a, b}'. Quotes group words, and nothing is expanded
  report:
    description: The directory for report.xml (JUnit) and report.html (the HTML report)
    default: synod-report
  package:
    description: The source from which npm installs Synod. A git URL or a tarball
    default: '' # <- the source of Synod. Empty means this repository, at the revision that "uses" names

runs:
  using: composite
  steps:
    - name: Install synod
      shell: bash
      env:
        PACKAGE: ${{ inputs.package }}
      # Install outside the checked-out repository, so that its dependencies are not modified.
      run: |
        # If the runner's Node is too old, ours is on the PATH of this action's steps only.
        if ! node -e 'const [a, b] = process.versions.node.split(".").map(Number); process.exit(a * 100 + b >= 2601 ? 0 : 1)'; then
          if ! [ -d "$RUNNER_TEMP/synod-node/bin" ]; then
            npm install --prefix "$RUNNER_TEMP/synod-node" --no-save --ignore-scripts node@26.15.1
            # This script fetches the binary for the platform. npm 12 runs it only on request.
            (cd "$RUNNER_TEMP/synod-node/node_modules/node" && npm run preinstall && mv bin ../..)
          fi
          PATH=$(cd "$RUNNER_TEMP/synod-node/bin" && pwd):$PATH
        fi
        source=${PACKAGE:-$GITHUB_ACTION_PATH}
        # Only a commit cannot change under its name, so any other package is installed every time.
        pinned='^$|#[0-9a-f]{40}$'
        if [[ $PACKAGE =~ $pinned ]] && [ "$(cat "$RUNNER_TEMP/synod/source" 2>/dev/null)" = "$source" ]; then exit; fi
        rm -rf "${RUNNER_TEMP:?}/synod"
        package=$source
        # Packing a clone builds it.
        if [ -d "$source" ]; then package=$RUNNER_TEMP/$(cd "$source" && npm pack --silent --pack-destination "$RUNNER_TEMP"); fi
        npm install --prefix "$RUNNER_TEMP/synod" --no-save --allow-git=root "$package"
        printf %s "$source" > "$RUNNER_TEMP/synod/source"

    - name: Check the models and traces
      shell: bash
      env:
        models: ${{ inputs.models }}
        traces: ${{ inputs.traces }}
        spec: ${{ inputs.spec }}
        cfg: ${{ inputs.cfg }}
        graph: ${{ inputs.graph }}
        model: ${{ inputs.model }}
        map: ${{ inputs.map }}
        together: ${{ inputs.together }}
        separately: ${{ inputs.separately }}
        per_directory: ${{ inputs.per-directory }}
        allow: ${{ inputs.allow }}
        deny: ${{ inputs.deny }}
        args: ${{ inputs.args }}
        report: ${{ inputs.report }}
      run: |
        set -f # Synod expands the patterns.
        fail() { echo "synod: $1"; exit 2; }
        # GitHub documents workflow commands only for standard output.
        exec 2>&1
        synod=$RUNNER_TEMP/synod/node_modules/.bin/synod
        if [ -d "$RUNNER_TEMP/synod-node/bin" ]; then PATH=$(cd "$RUNNER_TEMP/synod-node/bin" && pwd):$PATH; fi
        # xargs reads quotes, but neither expands nor runs anything.
        words=$(xargs printf '=%s\n' <<< "$args") || fail "args has an unmatched quote"
        common=() options=()
        if [[ $args = *[![:space:]]* ]]; then while IFS= read -r word; do common+=("${word#=}"); done <<< "$words"; fi
        common+=(${allow:+"--allow=$allow"} ${deny:+"--deny=$deny"} "--junit=$report/report.xml" "--html=$report/report.html")
        case $separately in true) common+=(--separately) ;; false) ;; *) fail "separately must be true or false, not $separately" ;; esac
        paths=($models)
        if [[ $traces != *[![:space:]]* ]]; then
          [[ $paths ]] || fail "set the input models or traces"
          [ -z "$spec$cfg$graph$model$map" ] || fail "spec, cfg, graph, model and map need the input traces"
          exec "$synod" check "${common[@]}" -- "${paths[@]}"
        fi
        for name in spec cfg graph model map; do options+=(${!name:+"--$name=${!name}"}); done
        for name in together per_directory; do
          case ${!name} in true) options+=("--${name/_/-}") ;; false) ;; *) fail "${name/_/-} must be true or false, not ${!name}" ;; esac
        done
        [[ $paths ]] || exec "$synod" check "${common[@]}" "${options[@]}" --no-models -- $traces
        exec "$synod" check "${common[@]}" "${options[@]}" "${paths[@]/#/--models=}" -- $traces
