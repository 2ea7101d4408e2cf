// The default starting point: a specification of the user's own, with a program and a test.

import { config, failingConfig, program, runScript, specification, test, trace } from './example.js';
import { type Template, workflowText } from './template.js';

export const tickets: Template = {
  files: [
    { path: 'Tickets.tla', text: specification, purpose: 'specification of a ticket shop' },
    { path: 'Tickets.cfg', text: config, purpose: 'model: two buyers and two seats' },
    { path: 'TicketsSoldOut.cfg', text: failingConfig, purpose: 'model that must fail' },
    { path: 'tickets.mjs', text: program, purpose: 'implementation' },
    { path: 'tickets-test.mjs', text: test, purpose: 'model-based test of every transition' },
    { path: 'run.mjs', text: runScript, purpose: 'runs the program and writes trace.ndjson' },
    { path: 'trace.ndjson', text: trace, purpose: 'trace of that run' },
  ],
  workflow: ({ dir, ...options }) =>
    workflowText(
      { dir, ...options },
      {
        purpose: 'Checks that the program conforms to its specification.',
        steps: `      # Each cfg file is a model. TicketsSoldOut.cfg passes only if it has the violation that it expects.
      - name: Check the specification
        run: ${dir}/node_modules/.bin/synod check ${dir}/*.cfg

      - name: Run the program and record a trace
        run: node ${dir}/run.mjs

      # GitHub annotates the false condition. The step also fails if anything could not be compared.
      - name: Validate the trace against the specification
        run: >-
          ${dir}/node_modules/.bin/synod check ${dir}/trace.ndjson --spec ${dir}/Tickets.tla
          --junit ${dir}/report.xml --html ${dir}/report.html

      - name: Run the model-based test
        run: node --test ${dir}/tickets-test.mjs`,
      },
    ),
  instructions: (path, synod) => [
    'Run these three commands, which should all pass:',
    `  node --test ${path('tickets-test.mjs')}`,
    `  node ${path('run.mjs')}`,
    `  ${synod} check ${path('trace.ndjson')} --spec ${path('Tickets.tla')}`,
    '',
    `Then add a bug: delete the marked line in ${path('tickets.mjs')}, and run them again.`,
    'A late payment can now buy a seat that another buyer holds, so the first and last commands fail.',
  ],
};
