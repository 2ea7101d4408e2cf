// The types of a mapping file, which maps an application's log lines to trace events. They are separate from the file's
// schema, so that public declarations do not import zod.
import type { TraceOrder } from '@synod/state-space/internal';

/** A mapping file as JSON. Templates, conditions and values are untyped until they are compiled. */
export interface MappingFile {
  /** The format version. */
  readonly map: 1;
  readonly $schema?: unknown;
  readonly comment?: unknown;
  readonly spec: string;
  readonly constants?: unknown;
  readonly model?: unknown;
  readonly init?: unknown;
  readonly hidden?: unknown;
  readonly repeatable?: unknown;
  readonly order?: TraceOrder | undefined;
  /** The timestamp by which events are ordered: a template, or an object with templates for `start` and `end`. */
  readonly orderBy?: unknown;
  /** The path or paths of the key that divides the events into instances, each of which is a run of its own. */
  readonly partitionBy?: string | readonly string[] | undefined;
  readonly maxOpenInstances?: number | undefined;
  readonly format?: unknown;
  readonly decode?: { readonly [path: string]: unknown } | undefined;
  /** A regular expression for the lines that belong to the record before them. */
  readonly continuation?: string | undefined;
  /** Whether `app2.log` is newer than `app1.log` (`ascending`), older, or the log of another process (`none`). */
  readonly rotation?: 'ascending' | 'descending' | 'none' | undefined;
  readonly split?: string | undefined;
  readonly timeZone?: string | undefined;
  readonly tables?: { readonly [name: string]: unknown } | undefined;
  readonly let?: { readonly [name: string]: unknown } | undefined;
  readonly every?: CommonFields | undefined;
  /** The rules that map log lines to events, in order of precedence. */
  readonly lines: readonly RuleJson[];
  /**
   * How to handle a line that is not in the log's format: skip it with a warning (`count`, the default), reject it as
   * an error (`refuse`), or skip it silently (`ignore`).
   */
  readonly otherLines?: 'count' | 'refuse' | 'ignore' | undefined;
  /** Whether a rule or an optional path that never applies gives a warning (the default), or keeps a log from passing. */
  readonly unused?: 'warn' | 'refuse' | undefined;
}

/** A rule in a mapping file. */
export interface RuleJson extends CommonFields {
  readonly comment?: unknown;
  readonly when?: { readonly [path: string]: unknown } | undefined;
  readonly ignore?: true | undefined;
  /** Marks the event as the last of its instance. */
  readonly final?: true | undefined;
  readonly gap?: true | undefined;
  readonly action?: unknown;
  readonly params?: unknown;
  readonly step?: false | undefined;
}

/** The fields that are allowed both in a rule and in `every`, which holds the defaults for all rules. */
export const commonFieldNames = ['state', 'derived', 'process', 'seq', 'clock', 'start', 'end'] as const;

export type CommonFields = { readonly [name in (typeof commonFieldNames)[number]]?: unknown };
