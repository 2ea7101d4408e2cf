import type { TraceReport } from '@synod/conformance';
import { base, event } from './reports.js';

const scriptTag = '<script>alert(1)</script>';

/** A report whose trace content attempts script, terminal escape and workflow command injection. */
export const hostile: TraceReport = {
  ...base,
  files: [`"><img src=x onerror=alert(2)>.ndjson`],
  verdict: 'diverges',
  spec: scriptTag,
  against: `</script>${scriptTag}`,
  order: 'clock',
  events: 2,
  matched: 1,
  warnings: [`a warning\n::error::forged ${scriptTag}`],
  divergence: {
    first: event(1, scriptTag, ["'</title>'"], {
      process: '\u001b[31m\n::warning::forged',
      seq: 0,
      state: { x: `${scriptTag}<!--` },
    }),
    lanes: [
      { process: scriptTag, events: [event(0, 'A', [], { process: scriptTag, seq: 0 })] },
      {
        process: '\u001b[31m\n::warning::forged',
        events: [
          event(1, scriptTag, ["'</title>'"], {
            process: '\u001b[31m\n::warning::forged',
            seq: 0,
            state: { x: `${scriptTag}<!--` },
          }),
        ],
      },
    ],
    prefixCount: 1,
    prefixes: [
      {
        matched: 1,
        cut: [1, 0],
        behaviour: [{ label: scriptTag }, { label: 'A()', event: 0 }],
        states: [{ [scriptTag]: `"${scriptTag}"` }, { [scriptTag]: `"\u202e"` }],
        stateCount: 2,
        enabled: [`${scriptTag}(1)`],
        next: [
          {
            event: event(1, scriptTag, ["'</title>'"], { process: '\u001b[31m\n::warning::forged', seq: 0 }),
            kind: 'observation',
            message: `${scriptTag} & "quoted"`,
            conjuncts: [
              {
                text: scriptTag,
                file: `${scriptTag}.tla`,
                line: 2,
                bindings: { [scriptTag]: scriptTag },
                note: scriptTag,
              },
            ],
            possible: [scriptTag],
            nearest: {
              label: scriptTag,
              differences: [{ path: scriptTag, trace: scriptTag, specification: scriptTag }],
            },
          },
        ],
      },
    ],
    suggestions: [{ type: 'once', step: scriptTag, matched: 2, conforms: true }],
    shrunk: { shortest: true, events: [event(1, scriptTag, [])], lines: [`{"action":"${scriptTag}"}`] },
  },
};
