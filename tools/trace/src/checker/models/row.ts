import { Checklist, type Conclusion } from '@synod/checklist/internal';
import type { ValidatedTrace } from '@synod/page';
import { withExcerpt } from '@synod/tla/internal';
import type { ShardReport } from '@synod/validate';
import type { JunitCase } from '../../terminal/junit-xml.js';
import type { ViewedModel } from '../page/viewed-models.js';
import { caseAnnotations } from '../reports/github.js';
import type { Model } from './find-models.js';
import { type Problem, problemText } from './problem.js';

/** The result of a model or a trace. It is plain data, because another process computes it. */
export interface Row {
  readonly conclusion: Conclusion;
  /** A few words that explain the verdict. */
  readonly outcome: string;
  /** The error that makes it inconclusive, without a location, because other rows may share it. */
  readonly reason?: string | undefined;
  readonly states?: number;
  /** The warnings of a row that passed. */
  readonly notes?: readonly string[];
  readonly test: JunitCase;
  readonly annotations: readonly string[];
  readonly model?: Partial<Model> & { readonly expected?: string };
  /** The JSON of `synod explore`, or an execution in that of `synod validate`. */
  readonly result?: unknown;
  /** With --html: the trace, and the model with its counterexample. */
  readonly viewed?: ValidatedTrace | undefined;
  readonly viewedModel?: ViewedModel | undefined;
}

export interface JobResult {
  readonly rows: readonly Row[];
  /** Set if the job itself has divided its files among the shards. */
  readonly shard?: ShardReport | undefined;
  /** The files that its specifications have read, such as the log of a trace specification. */
  readonly filesRead?: readonly string[];
}

/** The full report of a row. The summary of a search that was stopped already has the reason. */
export function detailText({ test: { failure, error = '', output = '' } }: Row): string {
  const lines = new Set(output.split('\n'));
  const isRepeated = error.split('\n').every((line) => lines.has(line));
  return [failure?.text, isRepeated ? '' : error, output].filter(Boolean).join('\n');
}

export function undecidedRow(model: Partial<Model>, outcome: string, details: Partial<JunitCase> = {}): Row {
  const name = model.cfg ?? model.module ?? '';
  const check = { kind: 'search', name: 'the search' } as const;
  const test = { name, seconds: 0, error: outcome, place: { file: name }, ...details };
  const checklist = new Checklist([check]);
  checklist.leaveUndecided(check, test.error.split('\n', 1).join());
  return {
    conclusion: checklist.conclude(),
    outcome,
    test,
    annotations: caseAnnotations('check', [test]),
    model,
  };
}

export function errorRow(model: Partial<Model>, problem: Problem): Row {
  const { place, message } = problem;
  const details = {
    error: withExcerpt(problemText(problem), place),
    ...(place.file !== undefined && { place }),
  };
  return { ...undecidedRow(model, 'error', details), reason: message };
}
