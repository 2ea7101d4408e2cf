name: Validate traces against a TLA+ specification
description: Installs Synod and checks that a program's execution traces conform to a TLA+ specification.

inputs:
  traces:
    description: Trace files, directories or glob patterns such as traces/*.ndjson, separated by spaces
    required: true
  spec:
    description: The specification, such as Your.tla. Synod compiles it, so neither Java nor a TLC export is needed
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
  strict:
    description: 'Whether to fail if part of a trace was skipped or could not be compared: true or false'
    default: 'true'
  report:
    description: The directory for report.xml (JUnit) and report.html (the HTML report)
    default: synod-report
  package:
    description: The source from which npm installs Synod. A git URL, a tarball, or a package name in a registry
    default: '' # <- the source of Synod. Empty means this repository, at the revision that "uses" names

runs:
  using: composite
  steps:
    - name: Install synod
      shell: bash
      env:
        PACKAGE: ${{ inputs.package }}
      # Install outside the checked-out repository, so that its dependencies are not modified.
      run: npm install --prefix "$RUNNER_TEMP/synod" --no-save --install-links --allow-git=root "${PACKAGE:-$GITHUB_ACTION_PATH}"

    - name: Validate the traces
      shell: bash
      env:
        traces: ${{ inputs.traces }}
        spec: ${{ inputs.spec }}
        cfg: ${{ inputs.cfg }}
        graph: ${{ inputs.graph }}
        model: ${{ inputs.model }}
        map: ${{ inputs.map }}
        together: ${{ inputs.together }}
        strict: ${{ inputs.strict }}
        report: ${{ inputs.report }}
      run: |
        options=(--junit "$report/report.xml" --html "$report/report.html")
        for name in spec cfg graph model map; do
          if [ -n "${!name}" ]; then options+=("--$name" "${!name}"); fi
        done
        for name in together strict; do
          case ${!name} in
            true) options+=("--$name") ;;
            false) ;;
            *) echo "synod: $name must be true or false, not ${!name}" >&2; exit 2 ;;
          esac
        done
        mkdir -p "$report"
        # $traces is unquoted, so that bash splits it and expands glob patterns.
        "$RUNNER_TEMP/synod/node_modules/.bin/synod" validate $traces "${options[@]}"
