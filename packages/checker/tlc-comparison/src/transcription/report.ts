import {
  type Conclusion,
  describeCheck,
  type RemarkOptions,
  remarkOptionKinds,
  type Unchecked,
  uncheckedLines,
} from '@synod/checklist/internal';
import type { TransitionSystem } from '@synod/spec';
import { noColours } from '@synod/state-space/internal';
import type { FileReference } from '@synod/state-space/node/internal';
import type { OptionKinds } from '@synod/tla/internal';
import { thousands } from '@synod/tla/internal';
import type { TlcComparison, Verdict } from '../compare-with-tlc.js';
import {
  differenceText,
  differenceTitle,
  type ExplainedDivergence,
  type SideNames,
  tlcSideNames,
} from '../explain/format.js';
import type { CompiledResult } from '../sides/result.js';
import type { TlcExport } from '../sides/tlc-export.js';
import { arrayHint } from './array-hint.js';
import type { Omission } from './common-operators.js';
import { type Formulas, formulasText } from './formulas.js';

/** The raw result of comparing a TLA+ module with its transcription (its line-by-line translation to TypeScript). */
export interface ComparisonResult {
  readonly compared: Omit<Verdict, 'conforms' | 'divergences'>;
  readonly differences: readonly ExplainedDivergence[];
  readonly conclusion: Conclusion;
  readonly omissions: readonly Omission[];
  readonly warnings: readonly string[];
  /** The comparison of the module with a state graph exported by TLC, if such a graph was given. */
  readonly tlc: TlcComparison | undefined;
}

const names: SideNames = {
  expected: ['the module', 'TLA+:      '],
  compiled: ['the module', 'TLA+:      '],
  actual: ['the TypeScript code', 'TypeScript:'],
};

const tableNames: SideNames = { ...names, actual: ['the table "actions"', 'actions:   '] };

/**
 * @param name the name of the TypeScript specification
 * @param file the path of the module
 */
export function createReport(name: string, file: string, result: ComparisonResult): TranscriptionReport {
  const { tlc, conclusion, omissions } = result;
  const { unchecked } = conclusion;
  const differences = [...tlcDifferences(tlc), ...result.differences];
  const open = unchecked.filter(({ status }) => status === 'undecided');
  const notCompared = open.flatMap((check) => {
    if (check.waiver !== undefined) return uncheckedLines([check]);
    const omission = omissions.find((other) => other.kind === check.kind && other.name === check.name);
    return `${omission?.subject ?? describeCheck(check)}: ${check.reason}`;
  });
  const notComparedLines = notCompared.map((message) => `  ${message}`);
  const compared = countsOf(result);
  const counts = `${countsText(compared)}${tlcText(tlc)}`;
  const lines = {
    violated: () => [
      ...differenceLines(name, file, differences, result),
      ...(notCompared.length === 0 ? [] : ['', 'not compared:', ...notComparedLines]),
    ],
    inconclusive: () => [
      `${name} in TypeScript matches ${file} (${counts}), but the comparison is incomplete:`,
      ...notComparedLines,
      ...(open.some(({ waiver }) => waiver === undefined)
        ? ['Add the missing definitions to the TypeScript code, or list them in "except" to skip them.']
        : []),
    ],
    passed: () => [`${name} in TypeScript conforms to ${file}: ${counts}`],
  }[conclusion.verdict]();
  const waived = uncheckedLines(unchecked.filter(({ status }) => status === 'waived'));
  const text = [...lines, ...waived, ...result.warnings.map((warning) => `warning: ${warning}`)].join('\n');
  const verdict = reportedVerdict(conclusion);
  return { verdict, text, compared, figures: result.compared, differences, notCompared, unchecked };
}

/** A difference comes first, because it is the line to correct. One that is allowed has only its remark. */
export function withFormulas<
  T extends { readonly report: TranscriptionReport; readonly error?: { readonly code: string } },
>(outcome: T, formulas: Formulas | undefined): T {
  if (formulas === undefined) return outcome;
  const { report } = outcome;
  const allowed = report.unchecked?.filter(
    ({ kind, allowedBy }) => kind === 'formula' && allowedBy !== undefined,
  );
  const differences = formulas.differences.filter(
    ({ definition }) => allowed?.some(({ name }) => name === definition) !== true,
  );
  const verdict = formulasText({ ...formulas, differences }, noColours);
  const isSame =
    formulas.differences.length + formulas.unproven.length === 0 &&
    report.verdict !== 'diverges' &&
    [undefined, 'limit'].includes(outcome.error?.code);
  const text =
    differences.length > 0
      ? `${verdict}\n\n${report.text}`
      : isSame
        ? `${report.text}\n${verdict}`
        : report.text;
  return { ...outcome, report: { ...report, text, formulas } };
}

export function reportedVerdict({ verdict }: Conclusion): TranscriptionReport['verdict'] {
  return ({ passed: 'conforms', violated: 'diverges', inconclusive: 'could not tell' } as const)[verdict];
}

/** The first difference in full, and the titles of the others. */
export function differenceLines(
  name: string,
  file: string,
  differences: readonly ExplainedDivergence[],
  { compared, tlc }: Partial<ComparisonResult> = {},
): readonly string[] {
  const [first, ...rest] = differences;
  if (first === undefined) return [`${name} in TypeScript does not conform to ${file}`];
  // A three-way comparison uses the same side names as `synod conform`.
  const twoSideNames = compared?.sides.length === 3 ? undefined : names;
  const sides = ({ divergence }: ExplainedDivergence): SideNames | undefined => {
    if (divergence.type === 'step' && divergence.isInTable === true) return tableNames;
    return tlc?.divergences.includes(divergence) === true ? tlcSideNames : twoSideNames;
  };
  const otherTitles = rest.map((other) => `  ${differenceTitle(other.divergence, sides(other))}`);
  const subject =
    sides(first) === tlcSideNames ? 'the TLC export differs from' : `${name} in TypeScript differs from`;
  return [
    `${subject} ${file}: ${differenceText(first, noColours, sides(first))}`,
    ...arrayHint(differences.map(({ divergence }) => divergence)),
    ...(otherTitles.length === 0 ? [] : ['', 'other differences:', ...otherTitles]),
  ];
}

export function inconclusiveReport(
  name: string,
  file: string,
  reason: string,
  { unchecked }: Conclusion,
): TranscriptionReport {
  const text = `cannot determine whether ${name} in TypeScript conforms to ${file}: ${reason}`;
  return { verdict: 'could not tell', text, differences: [], notCompared: [reason], unchecked };
}

function tlcDifferences(tlc: TlcComparison | undefined): readonly ExplainedDivergence[] {
  return (tlc?.divergences ?? []).map((divergence) => ({ divergence, conjuncts: [] }));
}

function countsOf({ compared, tlc }: ComparisonResult): TranscriptionCounts {
  const { states, steps, operators, invariants, refinements } = compared;
  return {
    states,
    steps,
    operators: operators.count,
    values: operators.values,
    invariants,
    refinements: refinements.map(({ name }) => name),
    tlc: tlc !== undefined,
  };
}

function countsText({
  states,
  steps,
  operators,
  values,
  invariants,
  refinements,
}: TranscriptionCounts): string {
  return [
    `${thousands(states)} states`,
    `${thousands(steps)} transitions`,
    ...(operators === 0 ? [] : [`${thousands(operators)} operators with ${thousands(values)} values`]),
    ...(invariants.length === 0 ? [] : [`invariants ${invariants.join(', ')}`]),
    ...(refinements.length === 0 ? [] : [`refinement mappings ${refinements.join(', ')}`]),
  ].join(', ');
}

function tlcText(tlc: TlcComparison | undefined): string {
  if (tlc === undefined) return '';
  const ignoredNote =
    tlc.unparameterizedActions.length === 0
      ? ''
      : `, ignoring the parameters of ${tlc.unparameterizedActions.join(', ')}`;
  return `; states and transitions match TLC's${ignoredNote}`;
}

/** Options for `checkTranscription`. */
export interface TranscriptionOptions extends RemarkOptions {
  /** The cfg file. Default: the file with the module's name, in the same directory. */
  readonly cfg?: FileReference | undefined;
  /** More directories or jars to search for modules. */
  readonly libraries?: readonly FileReference[] | undefined;
  /** A state graph from TLC, as `synod export` writes it. If given, its states and transitions are compared too. */
  readonly graph?: FileReference | undefined;
  /**
   * Operators, temporal properties and instances to exclude from the comparison. If anything else cannot be compared,
   * the verdict is not `conforms`.
   */
  readonly except?: readonly string[] | undefined;
  /** The maximum number of states to explore. Default: 1,000,000. */
  readonly limit?: number | undefined;
  /**
   * The URL of the JavaScript or TypeScript file that exports the specification. If given, the code is also compared
   * with the module as formulas, for all constants, and the report names its lines.
   */
  readonly source?: string | undefined;
  /** A TLC export that includes operator values. If given, TLC, the TLA+ module and the TypeScript code are all compared. */
  readonly tlc?: TlcExport | undefined;
  /** A cache for the exploration of the compiled module: returns a stored result, or calls `compute`. */
  readonly keep?:
    | ((system: TransitionSystem, compute: () => CompiledResult) => Promise<CompiledResult>)
    | undefined;
  /** Called periodically with a description of the current phase. */
  readonly onProgress?: ((phase: string) => void) | undefined;
}

export const transcriptionOptionKinds: OptionKinds<TranscriptionOptions> = {
  cfg: 'path',
  libraries: 'paths',
  ...remarkOptionKinds,
  graph: 'path',
  except: 'strings',
  limit: 'number',
  source: 'path',
  tlc: 'object',
  keep: 'function',
  onProgress: 'function',
};

/** The size of a comparison. */
export interface TranscriptionCounts {
  readonly states: number;
  readonly steps: number;
  /** The number of operators. `values` counts their evaluations over all states and arguments. */
  readonly operators: number;
  readonly values: number;
  readonly invariants: readonly string[];
  /** The names of the refinement mappings, such as `V`. */
  readonly refinements: readonly string[];
  /** Whether TLC's states and transitions were compared too. */
  readonly tlc: boolean;
}

/** The result of comparing a TypeScript specification with its TLA+ module. */
export interface TranscriptionReport {
  /** `could not tell` means inconclusive: an input could not be read, or something was not compared. */
  readonly verdict: 'conforms' | 'diverges' | 'could not tell';
  /**
   * A human-readable report: what was compared, the first difference and a shortest path to it, and what was not compared.
   */
  readonly text: string;
  /** Absent if the comparison could not start. */
  readonly compared?: TranscriptionCounts;
  /** Detailed statistics: which sides (TLC, TLA+, TypeScript) were compared, and the transitions checked for each refinement. */
  readonly figures?: Omit<Verdict, 'conforms' | 'divergences'>;
  /** The differences in order, each with the conjuncts that cause it. */
  readonly differences: readonly ExplainedDivergence[];
  /** The comparison as formulas, if the option `source` is given. */
  readonly formulas?: Formulas;
  /** A message for each part that could not be compared and is not listed in `except`. */
  readonly notCompared: readonly string[];
  /** Every check that neither passed nor failed, with the reason. It includes waived checks, such as those in `except`. */
  readonly unchecked?: readonly Unchecked[];
}
