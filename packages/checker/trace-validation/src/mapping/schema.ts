import type * as z from 'zod';
import { zod } from '#libraries';
import { stepSchema } from '../read/line-schema.js';
import { type CommonFields, type MappingFile } from './file.js';

// The mapping file format, version 1 (docs/reference/mapping.md). Both the parser and the published JSON Schema use these
// schemas.

/** Schemas for the parts of a mapping that the parser validates separately, when it compiles them. */
export interface PartSchemas {
  readonly template: z.ZodType;
  readonly name: z.ZodString;
  readonly condition: z.ZodType;
  readonly format: z.ZodType;
  readonly value: z.ZodType;
  readonly observed: z.ZodType;
}

const mustBeObject = 'must be an object';
const comment = (): z.ZodType => zod().unknown().optional().describe('A free-form comment. Ignored.');

/** The schema of a mapping file. */
export function mappingSchema(parts: PartSchemas): z.ZodType<MappingFile> {
  const z = zod();
  const { template, value, observed } = parts;
  const common = commonFields(template);
  return z
    .strictObject({
      map: z.literal(1, 'must be 1').describe('The format version.'),
      $schema: z.unknown().optional().describe('The location of this schema, for editors.'),
      comment: comment(),
      spec: z.string('must be a string').describe('The TLA+ module that the trace should conform to.'),
      constants: z
        .record(z.string(), value, mustBeObject)
        .optional()
        .describe("The module's constants, as in a trace header."),
      model: z.string('must be a string').optional().describe('The bounded model to validate against.'),
      init: z
        .record(z.string(), observed, mustBeObject)
        .optional()
        .describe('Values of variables in the initial state, keyed by name.'),
      hidden: z
        .array(z.string(), 'must be an array of action names')
        .optional()
        .describe('Actions that may occur without being logged.'),
      repeatable: z
        .array(z.string(), 'must be an array of action names')
        .optional()
        .describe(
          'Actions whose events may repeat an earlier step without changing the state, as a retransmission does.',
        ),
      order: z
        .enum(['total', 'clock', 'causal', 'interval'], 'must be "total", "clock", "causal" or "interval"')
        .optional()
        .describe('How events are ordered: by line (the default), by vector clock, or by time interval.'),
      ...partitionFields(),
      ...layoutFields(parts.format),
      orderBy: template
        .optional()
        .describe(
          'Orders events by a timestamp instead of by line: its path, or {"start": …, "end": …} for events that take time.',
        ),
      tables: z
        .record(z.string(), z.record(z.string(), value, mustBeObject), mustBeObject)
        .optional()
        .describe(
          'Named lookup tables for "map". Each maps input values, as strings, to their replacements.',
        ),
      let: z
        .record(parts.name, template, mustBeObject)
        .optional()
        .describe('Named values, referenced as $<name>. Each may refer to earlier ones.'),
      every: z
        .strictObject(common, mustBeObject)
        .optional()
        .describe('Defaults for rules that omit these fields.'),
      lines: z
        .array(ruleSchema(parts, common), 'must be an array of rules')
        .min(1, 'must have at least one rule')
        .describe('The rules, in order of precedence.'),
      ...strictnessFields(),
    })
    .meta({
      title: 'Synod log mapping, version 1',
      description: 'Maps the lines of a log to trace events.',
    });
}

function strictnessFields() {
  const z = zod();
  return {
    otherLines: z
      .enum(['count', 'refuse', 'ignore'], 'must be "count", "refuse" or "ignore"')
      .optional()
      .describe(
        'How to handle lines that are not in the format: count them in a warning (the default), fail, or ignore them.',
      ),
    unused: z
      .enum(['warn', 'refuse'], 'must be "warn" or "refuse"')
      .optional()
      .describe('How to handle rules and optional paths that never apply: warn (the default), or fail.'),
  };
}

function ruleSchema({ template, condition }: PartSchemas, common: ReturnType<typeof commonFields>) {
  const z = zod();
  return z
    .strictObject({
      comment: comment(),
      when: z
        .record(z.string(), condition, mustBeObject)
        .optional()
        .describe(
          'A line must satisfy all of these conditions, keyed by path: $.a.b[0], $["a.b"]. Default: matches every line.',
        ),
      ignore: z.literal(true, 'must be true').optional().describe('Matching lines produce no event.'),
      final: z
        .literal(true, 'must be true')
        .optional()
        .describe('With "partitionBy": the event is the last of its instance.'),
      gap: z
        .literal(true, 'must be true')
        .optional()
        .describe('Matching lines report that other lines were lost.'),
      action: template.optional().describe('The name of the action.'),
      params: template
        .optional()
        .describe(
          "The action's parameters: an object keyed by name, or an array of all parameters in order.",
        ),
      step: stepSchema(z),
      ...common,
    })
    .meta({
      id: 'rule',
      description: 'Maps matching lines to events. The first rule that matches a line applies.',
    });
}

const mustBePaths = 'must be a path or a non-empty array of paths';
const mustBePositive = 'must be a positive integer';

function partitionFields() {
  const z = zod();
  return {
    partitionBy: z
      .union([z.string(), z.array(z.string()).min(1, mustBePaths)], mustBePaths)
      .optional()
      .describe(
        "The path of a key, or a list of paths. Each key's events are validated as a run of their own.",
      ),
    maxOpenInstances: z
      .int(mustBePositive)
      .min(1, mustBePositive)
      .optional()
      .describe(
        'With "partitionBy": the result is inconclusive if more instances are open at once. Default: 1,000,000.',
      ),
  };
}

function layoutFields(format: z.ZodType) {
  const z = zod();
  const text = z.string('must be a string').optional();
  return {
    format: format.optional().describe('The format of the lines. Default: "json".'),
    decode: z
      .record(z.string(), format, mustBeObject)
      .optional()
      .describe('The formats of string fields that contain encoded data, keyed by path. Decoded in order.'),
    continuation: text.describe('A regular expression for the lines that belong to the record before them.'),
    rotation: z
      .enum(['ascending', 'descending', 'none'], 'must be "ascending", "descending" or "none"')
      .optional()
      .describe('Whether app2.log is newer than app1.log, older, or the log of another process.'),
    split: text.describe('A path with [*] that selects several records in one line.'),
    timeZone: text.describe('The default time zone for timestamps: "UTC", "+02:00" or "Europe/Paris".'),
  };
}

function commonFields(template: z.ZodType): { readonly [name in keyof CommonFields]-?: z.ZodType } {
  return {
    state: template.optional().describe('Values of variables immediately after the step, keyed by name.'),
    derived: template
      .optional()
      .describe('Values of parameterless operators immediately after the step, keyed by name.'),
    process: template.optional().describe('The process that logged the line.'),
    seq: template
      .optional()
      .describe(
        'The event\'s sequence number within its process, from 0. "count" numbers the events automatically.',
      ),
    clock: template.optional().describe('A vector clock: non-negative integers keyed by process name.'),
    start: template.optional().describe('The time at which the step started.'),
    end: template.optional().describe('The time by which the step had ended.'),
  };
}
