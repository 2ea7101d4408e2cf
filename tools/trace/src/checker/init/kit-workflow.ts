import { type Template, workflowText } from './template.js';

/** Runs a library's own tests, and validates the traces that they write. */
export function kitWorkflow(protocol: 'Paxos' | 'Raft'): Template['workflow'] {
  const traces = `${protocol.toUpperCase()}_TRACES`;
  return ({ dir, ...options }) =>
    workflowText(
      { dir, ...options },
      {
        purpose: `Checks that the runs of the tests follow the rules of ${protocol}.`,
        env: `  TEST_COMMAND: "" # <- runs your tests, which write one NAME.ndjson per cluster to $${traces}
  ${traces}: \${{ github.workspace }}/${dir}/traces
`,
        steps: `      - name: Run the tests and record their traces
        run: |
          mkdir -p "$${traces}"
          bash -eo pipefail -c "\${TEST_COMMAND:?set TEST_COMMAND in this workflow to the command that runs your tests}"

      # GitHub annotates the line that violates a rule. The step also fails if there are no traces.
      # If each run is a directory with a file per node, add --per-directory to this step and the next.
      - name: Validate the traces
        run: >-
          ${dir}/node_modules/.bin/synod check "$${traces}"
          --junit ${dir}/report.xml --html ${dir}/report.html

      - name: List the situations that the tests never reach
        run: ${dir}/node_modules/.bin/synod coverage "$${traces}"`,
      },
    );
}
