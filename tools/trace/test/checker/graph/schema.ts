import { join } from 'node:path';
import * as z from 'zod';
import { root } from '../../synod.js';

// The state graph format, version 1, as described in docs/reference/state-graph-format.md.
// docs/state-graph.schema.json is generated from this file.

/** The path of the published JSON Schema. */
export const schemaFile: string = join(root, 'docs/state-graph.schema.json');

/** A TLA+ value in the JSON encoding of the Informal Trace Format. */
const value: z.ZodType = z
  .lazy(() =>
    z.union([
      z.boolean(),
      z.string().describe('A string, or a model value if the header lists it in modelValues.'),
      z.int(),
      z
        .strictObject({ '#bigint': z.string().regex(/^-?\d+$/) })
        .describe('An integer outside the range of a safe JSON number (2^53).'),
      z.array(value).describe('A tuple or sequence. [] is also the empty function.'),
      z.strictObject({ '#set': z.array(value) }),
      z.strictObject({ '#tup': z.array(value) }),
      z
        .strictObject({ '#map': z.array(z.tuple([value, value])) })
        .describe('A function, as [argument, value] pairs.'),
      z
        .strictObject({ '#model': z.string() })
        .describe('A model value whose name also occurs as a string in the graph.'),
      z
        .record(z.string().regex(/^(?!#)/), value)
        .describe('A record, or a function whose domain consists of strings or model values.'),
    ]),
  )
  .meta({ id: 'value', description: 'A TLA+ value.' });

const index = z.int().min(0);
const name = z.string().min(1);

/** The first line. */
export const header = z
  .strictObject({
    graph: z.literal(1).describe('The format version.'),
    module: z.string().optional().describe('The TLA+ module, if known.'),
    variables: z.array(name).describe('The variable names. Every state has all of them.'),
    states: index.describe('The number of states.'),
    initial: index.nullable().describe('The number of initial states, or null if they are unknown.'),
    steps: index
      .nullable()
      .describe('The number of distinct labelled transitions, or null if they are unknown.'),
    parameters: z
      .boolean()
      .describe('Whether parameters are known. If so, a transition without "params" has none.'),
    exact: z
      .boolean()
      .describe('False if the values come from a TLC JSON error trace, which encodes sets as tuples.'),
    complete: z
      .boolean()
      .describe('Whether the state and transition counts match those of a complete TLC run.'),
    modelValues: z.array(name).describe('The strings that denote model values throughout the file.'),
    formals: z
      .record(z.string(), z.array(name))
      .optional()
      .describe('The parameter names of each action, where known.'),
    behaviours: z
      .array(z.strictObject({ states: z.array(index).min(1), loop: index.optional() }))
      .optional()
      .describe(
        'Error traces: the states in order and, for a lasso, the index in "states" at which the loop starts.',
      ),
  })
  .meta({ id: 'header', description: 'The first line.' });

/** A state line. */
export const state = z
  .strictObject({
    state: index.describe('The state ID: its zero-based position among the state lines.'),
    initial: z.literal(true).optional().describe('Whether the state is known to be initial.'),
    values: z.record(name, value).describe('The value of each variable.'),
  })
  .meta({ id: 'state', description: 'A state line.' });

/** A transition line. */
export const step = z
  .strictObject({
    from: index.describe('The ID of the source state.'),
    action: z.string().optional().describe('The action name. Omitted if unknown.'),
    params: z
      .array(value)
      .optional()
      .describe("The action's parameters. Omitted if there are none, or if they are unknown."),
    to: index.describe('The ID of the target state.'),
  })
  .meta({ id: 'step', description: 'A transition line.' });

/** The whole graph as one JSON object. */
export const document = z
  .strictObject({ header, states: z.array(state), steps: z.array(step) })
  .meta({ id: 'document', description: 'The entire graph as one object.' });

/** The JSON Schema, as text. */
export function schemaText(): string {
  const schema = z.union([header, state, step, document]).meta({
    title: 'Synod state graph, version 1',
    description:
      'One NDJSON line of a state graph (header, state or step), or an entire graph as JSON (document).',
  });
  return `${JSON.stringify(z.toJSONSchema(schema), undefined, 2)}\n`;
}
