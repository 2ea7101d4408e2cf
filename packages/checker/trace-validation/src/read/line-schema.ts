import type { TraceOrder } from '@synod/state-space/internal';
import type * as z from 'zod';
import type { Zod } from '../bundled-libraries.js';

// The trace format, version 1 (docs/reference/trace-format.md). Both the parser and the published JSON Schema use these schemas.

/** The first line of a trace, as JSON. TLA+ values have the type `unknown`. */
export interface HeaderLine {
  readonly trace: 1;
  readonly spec: string;
  readonly constants?: ValuesByName | undefined;
  readonly model?: string | undefined;
  readonly init?: ValuesByName | undefined;
  readonly hidden?: readonly string[] | undefined;
  readonly repeatable?: readonly string[] | undefined;
  readonly order?: TraceOrder | undefined;
  readonly meta?: unknown;
}

/** A line after the header, as JSON. */
export interface EventLine {
  readonly action?: string | undefined;
  readonly params?: ValuesByName | readonly unknown[] | undefined;
  readonly step?: false | undefined;
  readonly state?: ValuesByName | undefined;
  readonly derived?: ValuesByName | undefined;
  readonly process?: string | undefined;
  readonly seq?: number | undefined;
  readonly clock?: { readonly [process: string]: number } | undefined;
  readonly start?: number | undefined;
  readonly end?: number | undefined;
  readonly meta?: unknown;
}

/** Values keyed by name. */
interface ValuesByName {
  readonly [name: string]: unknown;
}

/** The schemas for complete values (constants) and partial ones (observations). */
export interface ValueSchemas {
  readonly complete: z.ZodType;
  readonly observed: z.ZodType;
}

/** The field schemas that headers and events share. */
function sharedFields(z: Zod) {
  return {
    name: z.string('must be a string').min(1, 'must not be empty'),
    byName: (value: z.ZodType, noun: string): z.ZodRecord<z.ZodString, z.ZodType> =>
      z.record(z.string(), value, `must be an object that maps ${noun} to values`),
    meta: z.unknown().optional().describe('Arbitrary metadata. Never compared.'),
  };
}

/** The schema of the header line. */
export function headerSchema(z: Zod, { complete, observed }: ValueSchemas): z.ZodType<HeaderLine> {
  const { name, byName, meta } = sharedFields(z);
  return z
    .strictObject(
      {
        trace: z.literal(1, 'must be 1').describe('The format version.'),
        spec: name.describe('The TLA+ module that the trace should conform to.'),
        constants: byName(complete, 'constants')
          .optional()
          .describe(
            'The constants of this run. Default: those of the model that the trace is validated against.',
          ),
        model: name.optional().describe('The bounded model that the trace was recorded for.'),
        init: byName(observed, 'variables')
          .optional()
          .describe('Observed values of variables in the initial state.'),
        hidden: z
          .array(name, 'must be an array of action names')
          .optional()
          .describe('Actions that may occur without being logged, any number of times and at any point.'),
        repeatable: z
          .array(name, 'must be an array of action names')
          .optional()
          .describe(
            'Actions whose events may repeat an earlier step without changing the state, as a retransmission does.',
          ),
        order: z
          .enum(['total', 'clock', 'causal', 'interval'], 'must be "total", "clock", "causal" or "interval"')
          .optional()
          .describe('How events are ordered: by line (the default), by vector clock, or by time interval.'),
        meta,
      },
      'must be an object',
    )
    .meta({ id: 'header', description: 'The first line of a trace.' });
}

/** The fields that constrain a step. An event needs at least one. */
const payloadFields = ['action', 'state', 'derived'] as const;

/** The schema of `step`, in an event or in a rule of a mapping. */
export function stepSchema(z: Pick<Zod, 'literal'>): z.ZodOptional<z.ZodLiteral<false>> {
  return z
    .literal(false, 'must be false or absent')
    .optional()
    .describe(
      'The event takes no step: "state" and "derived" must hold in the current state. Excludes "action".',
    );
}

export const stepWithAction =
  '"step": false cannot be combined with "action", which takes a step. Omit one of them.';

/** The schema of an event line. */
export function eventSchema(z: Zod, { observed }: ValueSchemas): z.ZodType<EventLine> {
  const { name, byName, meta } = sharedFields(z);
  const count = z.int('must be an integer').min(0, 'must not be negative').max(Number.MAX_SAFE_INTEGER);
  const time = z.number('must be a number');
  return z
    .strictObject(
      {
        action: name
          .optional()
          .describe(
            'The name of the action. If omitted, the event matches any one action or a stuttering step.',
          ),
        params: z
          .union([z.record(z.string(), observed), z.array(observed)], {
            error: 'must be an object keyed by parameter name or an array of all parameters in order',
          })
          .optional()
          .describe("The action's parameters: some or all of them by name, or all of them by position."),
        step: stepSchema(z),
        state: byName(observed, 'variables')
          .optional()
          .describe('Values of variables immediately after the step.'),
        derived: byName(observed, 'operators')
          .optional()
          .describe('Values of parameterless operators immediately after the step.'),
        process: name.optional().describe('The process that logged the event.'),
        seq: count
          .optional()
          .describe("The event's sequence number within its process, from 0, without gaps."),
        clock: z
          .record(z.string(), count, 'must be an object that maps process names to integers')
          .optional()
          .describe('A vector clock, for "order": "clock" or "causal". Missing entries are 0.'),
        start: time.optional().describe('The time at which the step started, for "order": "interval".'),
        end: time.optional().describe('The time by which the step had ended.'),
        meta,
      },
      'must be an object',
    )
    .refine((event) => payloadFields.some((field) => isNonEmpty(event[field])), {
      error: 'the event is empty: it needs a non-empty "action", "state" or "derived".',
    })
    .refine(({ action, params }) => params === undefined || action !== undefined, {
      error: '"params" requires "action". Name the action, or omit the parameters.',
    })
    .refine(({ action, step }) => step === undefined || action === undefined, { error: stepWithAction })
    .meta({
      id: 'event',
      description:
        'Every line after the header: a step of the named action or, without "action", any step or a stuttering step. With "step": false, no step.',
      // The refinements above, restated for JSON Schema.
      anyOf: [
        { required: ['action'] },
        { required: ['state'], properties: { state: { minProperties: 1 } } },
        { required: ['derived'], properties: { derived: { minProperties: 1 } } },
      ],
      dependentRequired: { params: ['action'] },
      not: { required: ['step', 'action'] },
    });
}

function isNonEmpty(field: string | ValuesByName | undefined): boolean {
  return typeof field === 'string' || (field !== undefined && Object.keys(field).length > 0);
}
