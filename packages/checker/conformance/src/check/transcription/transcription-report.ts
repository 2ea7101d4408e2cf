import type { TransitionSystem } from '@synod/spec';
import { thousands } from '@synod/tla';
import type { FileReference } from '../../model/model-config.js';
import type { TlcExport } from '../../read-export.js';
import {
  differenceText,
  differenceTitle,
  type ExplainedDivergence,
  type SideNames,
} from '../../trace/text/difference-text.js';
import { noColours } from '../../trace/text/shown-values.js';
import type { Verdict } from '../sides/compare-values.js';
import type { FoundInText } from '../sides/look-at-code.js';
import type { TlcComparison } from './tlc-graph.js';

/** The findings of comparing a module with its transcription. */
export interface Found {
  readonly compared: Omit<Verdict, 'conforms' | 'divergences'>;
  readonly differences: readonly ExplainedDivergence[];
  readonly notCompared: readonly string[];
  /** The export of TLC beside the module, if there is one. */
  readonly tlc: TlcComparison | undefined;
}

const names: SideNames = {
  expected: ['the module', 'the module:'],
  compiled: ['the module', 'the module:'],
  actual: ['the code', 'the code:  '],
};
const besideTlc: SideNames = {
  expected: ['TLC', 'TLC:       '],
  compiled: names.compiled,
  actual: names.compiled,
};

/**
 * @param name the specification in TypeScript
 * @param file the module
 */
export function reportOf(name: string, file: string, found: Found): TranscriptionReport {
  const { tlc, notCompared } = found;
  const differences = [...unexplained(tlc), ...found.differences];
  const compared = countsOf(found);
  const counted = { compared, figures: found.compared };
  const counts = `${countsText(compared)}${tlcText(tlc)}`;
  const left = notCompared.map((sentence) => `  ${sentence}`);
  const [first, ...others] = differences;
  if (first !== undefined) {
    // Where three were compared, they have the names that they have in `synod check`.
    const own = found.compared.sides.length === 3 ? undefined : names;
    const sides = ({ divergence }: ExplainedDivergence): SideNames | undefined =>
      tlc?.divergences.includes(divergence) === true ? besideTlc : own;
    const more = others.map((other) => `  ${differenceTitle(other.divergence, sides(other))}`);
    const whose =
      sides(first) === besideTlc ? 'the export of TLC differs from' : `${name} in TypeScript differs from`;
    const text = [
      `${whose} ${file}: ${differenceText(first, noColours, sides(first))}`,
      ...(more.length === 0 ? [] : ['', 'other differences:', ...more]),
      ...(left.length === 0 ? [] : ['', 'not compared:', ...left]),
    ].join('\n');
    return { verdict: 'diverges', text, ...counted, differences, notCompared };
  }
  if (notCompared.length > 0) {
    const text = [
      `${name} in TypeScript has no difference from ${file} in ${counts}, but not everything was compared:`,
      ...left,
      'Add it to the TypeScript, or name it in "except" to leave it out.',
    ].join('\n');
    return { verdict: 'could not tell', text, ...counted, differences, notCompared };
  }
  const text = `${name} in TypeScript conforms to ${file}: ${counts}`;
  return { verdict: 'conforms', text, ...counted, differences, notCompared };
}

export function couldNotTell(name: string, file: string, reason: string): TranscriptionReport {
  const text = `whether ${name} in TypeScript conforms to ${file} could not be told: ${reason}`;
  return { verdict: 'could not tell', text, differences: [], notCompared: [reason] };
}

function unexplained(tlc: TlcComparison | undefined): readonly ExplainedDivergence[] {
  return (tlc?.divergences ?? []).map((divergence) => ({ divergence, conjuncts: [] }));
}

function countsOf({ compared, tlc }: Found): TranscriptionCounts {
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
    `${thousands(steps)} steps`,
    ...(operators === 0 ? [] : [`${thousands(operators)} operators in ${thousands(values)} values`]),
    ...(invariants.length === 0 ? [] : [`the invariants ${invariants.join(', ')}`]),
    ...(refinements.length === 0 ? [] : [`the refinements ${refinements.join(', ')}`]),
  ].join(', ');
}

function tlcText(tlc: TlcComparison | undefined): string {
  if (tlc === undefined) return '';
  const without = tlc.bare.length === 0 ? '' : `, without the parameters of ${tlc.bare.join(', ')}`;
  return `; states and steps are those that TLC found${without}`;
}

/** How a specification in TypeScript is held against its module. */
export interface TranscriptionOptions {
  /** The cfg file; the one of the same name beside the module, unless given. */
  readonly cfg?: FileReference | undefined;
  /**
   * The states and steps that TLC found, as `synod export` writes them. With them, these are compared too.
   */
  readonly graph?: FileReference | undefined;
  /**
   * The names that need not be compared: of operators, of properties about whole behaviours, and of
   * instances. Anything else that could not be compared keeps the verdict from being `conforms`.
   */
  readonly except?: readonly string[] | undefined;
  /** The most states that are explored: 1,000,000 by default. */
  readonly limit?: number | undefined;
  /**
   * The URL of the module that exports the specification in TypeScript under its name. With it, the guard is named that turns a
   * step away.
   */
  readonly source?: string | undefined;
  /** The findings of TLC with the values of the operators: then all three are compared with each other. */
  readonly tlc?: TlcExport | undefined;
  /** Keeps what is found in the module's text, or has it from an earlier time. */
  readonly keep?: ((system: TransitionSystem, look: () => FoundInText) => Promise<FoundInText>) | undefined;
  /** Called now and then with what is being done. */
  readonly onProgress?: ((doing: string) => void) | undefined;
}

/** How much was compared. */
export interface TranscriptionCounts {
  readonly states: number;
  readonly steps: number;
  /** How many operators, and in how many states and for how many arguments together. */
  readonly operators: number;
  readonly values: number;
  readonly invariants: readonly string[];
  /** The refinement mappings, `V`. */
  readonly refinements: readonly string[];
  /** Whether the states and steps that TLC found were compared too. */
  readonly tlc: boolean;
}

/** The result of comparing a specification in TypeScript with its module. */
export interface TranscriptionReport {
  /** `could not tell`: something could not be read, or not everything could be compared. */
  readonly verdict: 'conforms' | 'diverges' | 'could not tell';
  /** For people: what was compared; the first difference with a shortest way to it; what was not compared. */
  readonly text: string;
  /** Nothing if it did not come to a comparison. */
  readonly compared?: TranscriptionCounts;
  /** The same with all figures: who was compared, and the steps of each refinement. */
  readonly figures?: Omit<Verdict, 'conforms' | 'divergences'>;
  /** The differences, the first one first, each with the conjuncts that decide. */
  readonly differences: readonly ExplainedDivergence[];
  /** The parts that could not be compared and are not in `except`, a sentence each. */
  readonly notCompared: readonly string[];
}
