import type { Difference, ReadReport, TraceReport, ViolationReport } from '@synod/conformance';
import { z } from 'zod';

// The exact schema of the `synod validate --json` output.

const conjunct = z.strictObject({
  text: z.string(),
  file: z.string(),
  line: z.int().positive(),
  bindings: z.record(z.string(), z.string()).optional(),
  note: z.string().optional(),
  sides: z.array(z.strictObject({ text: z.string(), value: z.string() })).optional(),
});

const event = z.strictObject({
  index: z.int().nonnegative(),
  process: z.string().optional(),
  seq: z.int().nonnegative().optional(),
  file: z.string().optional(),
  line: z.int().positive().optional(),
  action: z.string().optional(),
  params: z.json().optional(),
  step: z.literal(false).optional(),
  state: z.record(z.string(), z.json()).optional(),
  derived: z.record(z.string(), z.json()).optional(),
  text: z.string(),
});

// JSON omits undefined fields.
const difference = z.strictObject({
  path: z.string(),
  trace: z.json(),
  specification: z.string().optional(),
});

const read = z.strictObject({
  expression: z.string(),
  value: z.string(),
  changed: z.enum(['by-event', 'by-hidden-step', 'never', 'unknown']),
  event: event.optional(),
  previous: z.string().optional(),
  difference: z.string().optional(),
});

const causal = z.strictObject({
  observer: z.string().nullable(),
  past: z.record(z.string(), z.int().nonnegative()),
  unheard: z.array(event).optional(),
});

const explanation = z.strictObject({
  causal: causal.optional(),
  event: event.optional(),
  hiddenStep: z.string().optional(),
  conjuncts: z.array(conjunct),
  reads: z.array(read).max(8),
  state: z.record(z.string(), z.string()).optional(),
  unexplained: z.string().optional(),
});

const mismatch = z.strictObject({
  event,
  kind: z.enum(['init', 'action', 'parameters', 'observation']),
  message: z.string(),
  conjuncts: z.array(conjunct),
  reads: z.array(read).max(8).optional(),
  possible: z.array(z.string()),
  nearest: z.strictObject({ label: z.string().optional(), differences: z.array(difference) }).optional(),
});

const prefix = z.strictObject({
  matched: z.int().nonnegative(),
  cut: z.array(z.int().nonnegative()),
  behaviour: z.array(z.strictObject({ label: z.string(), event: z.int().optional() })).optional(),
  earlier: z.int().positive().optional(),
  states: z.array(z.record(z.string(), z.string())).max(10),
  stateCount: z.int().nonnegative(),
  enabled: z.array(z.string()).optional(),
  enabledMore: z.literal(true).optional(),
  next: z.array(mismatch),
});

const suggestion = z.strictObject({
  type: z.enum(['once', 'hidden']),
  step: z.string(),
  matched: z.int().nonnegative(),
  conforms: z.boolean(),
});

const unchecked = z.array(
  z.strictObject({
    allowedBy: z.string().optional(),
    deniedWaiver: z.string().optional(),
    kind: z.string(),
    name: z.string(),
    status: z.enum(['undecided', 'waived']),
    waiver: z.string().optional(),
    reason: z.string(),
  }),
);

const skippedLines = z
  .array(
    z.strictObject({
      file: z.string(),
      count: z.int().positive(),
      lines: z.array(z.int().positive()),
      reason: z.string(),
      damaged: z.int().positive().optional(),
      isGap: z.literal(true).optional(),
      isTruncated: z.literal(true).optional(),
      fragment: z.string().optional(),
    }),
  )
  .optional();

const recordCounts = z.strictObject({
  total: z.int(),
  events: z.int(),
  ignored: z.int(),
  skipped: z.int(),
  unreadable: z.int(),
  gaps: z.int(),
  continuations: z.int(),
  unusedRules: z.array(z.string()),
  unusedPaths: z.array(z.string()),
  refusesUnused: z.literal(true).optional(),
});

const divergence = z
  .strictObject({
    first: event,
    causal: causal.optional(),
    earliest: event.optional(),
    rule: z
      .strictObject({
        name: z.string(),
        requirement: z.string(),
        safety: z.strictObject({ lost: z.boolean(), reason: z.string(), property: z.string().optional() }),
        loggingHint: z.string(),
        evidence: z.array(z.strictObject({ file: z.string(), line: z.int().positive(), note: z.string() })),
      })
      .optional(),
    prefixes: z.array(prefix),
    prefixCount: z.int().nonnegative(),
    lanes: z.array(
      z.strictObject({
        process: z.string().optional(),
        earlier: z.int().positive().optional(),
        events: z.array(event),
        later: z.int().positive().optional(),
      }),
    ),
    bound: z.string().optional(),
    deviation: z.string().optional(),
    hint: z.string().optional(),
    repeated: z.string().optional(),
    suggestions: z.array(suggestion).optional(),
    shrunk: z
      .strictObject({ shortest: z.boolean(), events: z.array(event), lines: z.array(z.string()) })
      .optional(),
  })
  .optional();

const invariants = z
  .array(
    z.strictObject({
      status: z.enum(['violated', 'unknown']),
      names: z.array(z.string()),
      file: z.string().optional(),
      line: z.int().positive().optional(),
      message: z.string(),
      explanation: explanation.optional(),
    }),
  )
  .optional();

const verdict = z.enum(['conforms', 'diverges', 'could not tell']);

const instances = z.strictObject({
  total: z.int(),
  diverging: z.int(),
  inconclusive: z.int(),
  unfinished: z.int().optional(),
  reports: z.array(
    z.strictObject({
      key: z.union([z.string(), z.array(z.string())]),
      afterFinal: z.literal(true).optional(),
      verdict,
      reason: z.string().optional(),
      events: z.int().nonnegative(),
      matched: z.int().nonnegative(),
      divergence,
      invariants,
    }),
  ),
});

const execution = z.strictObject({
  files: z.array(z.string()),
  spec: z.string(),
  against: z.string(),
  cfg: z.string().optional(),
  engine: z.enum(['graph', 'model', 'spec', 'tlc']),
  verdict,
  reason: z.string().optional(),
  ballots: z.int().nonnegative().optional(),
  failedPass: z.json().optional(),
  order: z.enum(['total', 'clock', 'causal', 'interval']),
  events: z.int().nonnegative(),
  matched: z.int().nonnegative(),
  warnings: z.array(z.string()),
  skippedLines,
  records: recordCounts.optional(),
  divergence,
  instances: instances.optional(),
  excerpt: z.string().optional(),
  situations: z.array(z.strictObject({ name: z.string(), count: z.int() })).optional(),
  invariants,
  unchecked: unchecked.optional(),
  allowed: z.array(z.string()).optional(),
  covered: z
    .strictObject({
      configuration: z.int(),
      members: z.array(z.string()),
      slots: z.strictObject({ from: z.int(), to: z.int() }).optional(),
      trusted: z.array(
        z.strictObject({
          member: z.string(),
          file: z.string(),
          time: z.string(),
          ballot: z.int(),
          slot: z.int(),
          afterCrash: z.boolean().optional(),
        }),
      ),
      omitted: z.strictObject({ events: z.int(), members: z.array(z.string()) }).optional(),
      checked: z.strictObject({
        reads: z.int(),
        resultDigests: z.int(),
        stateDigests: z.int(),
        snapshotInstalls: z.int(),
      }),
      records: z
        .array(
          z.strictObject({
            name: z.string(),
            subject: z.string(),
            unit: z.string(),
            status: z.enum(['checked', 'nothing-to-check', 'not-recorded', 'unknown']),
            examined: z.int(),
            skipped: z.int(),
            notRecordedBy: z.array(z.string()),
          }),
        )
        .optional(),
      assumedEvents: z.int(),
      gaps: z.array(z.string()),
    })
    .optional(),
  seconds: z.number().nonnegative(),
});

export const reportsSchema = z.strictObject({
  format: z.literal(1),
  exitCode: z.literal([0, 1, 2]),
  verdict,
  unchecked,
  shard: z.strictObject({ index: z.int(), count: z.int(), selected: z.int(), total: z.int() }).optional(),
  executions: z.array(execution),
  leftOut: z.array(z.strictObject({ file: z.string(), reason: z.string() })).optional(),
});

// Compile-time check that the schema and the types have the same fields.
type Fields<T> = T extends readonly (infer E)[] ? Fields<E> : T extends object ? keyof T : never;
type Same<A, B> = [A] extends [B] ? ([B] extends [A] ? true : false) : false;
type Divergence = NonNullable<TraceReport['divergence']>;
const same: [
  Same<Fields<z.infer<typeof execution>>, keyof TraceReport>,
  Same<Fields<NonNullable<z.infer<typeof execution>['divergence']>>, keyof Divergence>,
  Same<Fields<z.infer<typeof prefix>>, Fields<Divergence['prefixes']>>,
  Same<Fields<z.infer<typeof mismatch>>, Fields<Divergence['prefixes'][number]['next']>>,
  Same<Fields<z.infer<typeof event>>, keyof Divergence['first']>,
  Same<Fields<z.infer<typeof difference>>, keyof Difference>,
  Same<Fields<z.infer<typeof read>>, keyof ReadReport>,
  Same<Fields<z.infer<typeof explanation>>, keyof ViolationReport>,
] = [true, true, true, true, true, true, true, true];
void same;
