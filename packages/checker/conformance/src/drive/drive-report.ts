import type { Check } from '../trace/bind.js';
import { differences } from '../trace/pattern.js';
import type { TraceReport } from '../trace/trace-report.js';

/** The result of driving an implementation through behaviours, as plain data. */
export interface DriveReport {
  readonly spec: string;
  readonly against: string;
  readonly verdict: 'conforms' | 'diverges';
  /** How many behaviours were run; those after the first that failed are not. */
  readonly behaviours: number;
  /** How many steps were taken, and how many that are not allowed were asked for and refused. */
  readonly steps: number;
  readonly refusals: number;
  /**
   * Behaviours that were left before their end, because the implementation took another of several steps with the same
   * action and parameters: that is its right.
   */
  readonly left: number;
  readonly failure?: DriveFailure;
  /** The parts that were not compared, as sentences for a person. */
  readonly warnings: readonly string[];
}

/** A behaviour that the implementation does not keep to. */
export interface DriveFailure {
  readonly kind: /** It refused a step that the specification allows. */
    | 'refused'
    /** It took a step that the specification does not allow. */
    | 'not-allowed'
    /** The values observed after a step, or after `reset`, fit no state that is possible then. */
    | 'observation'
    /** The values observed after a refused step differ from those before it. */
    | 'changed'
    /** A function of the adapter threw. */
    | 'threw';
  /** One sentence: which step, and what was wrong with it. */
  readonly message: string;
  /** The labels of the shortest sequence found that fails in the same way, the last of them the step that fails. */
  readonly labels: readonly string[];
  /** How many steps the behaviour had in which it was found. */
  readonly foundIn: number;
  /**
   * The shortest sequence as a trace, as `synod validate` reads it. Its report, where that trace diverges: a step that
   * was refused, or that threw, is one that the specification allows.
   */
  readonly trace: readonly string[];
  readonly report?: TraceReport;
  /** The error that was thrown, with its stack. */
  readonly thrown?: string;
}

/** So many places are named, and so long their values may be. */
const [mostPlaces, longest] = [3, 120];

/** Where what was observed is not as in the state, of those possible, that comes nearest. */
export function differenceText(checks: readonly Check[], states: readonly number[]): string {
  const [nearest = []] = states
    .map((state) => checks.flatMap(({ name, pattern, read }) => differences(pattern, read(state), name)))
    .toSorted((one, other) => one.length - other.length);
  const texts = nearest
    .slice(0, mostPlaces)
    .map(
      ({ path, trace, specification }) =>
        `${path} is ${brief(JSON.stringify(trace))} instead of ${brief(specification ?? 'nothing')}`,
    );
  const more = nearest.length - texts.length;
  return [...texts, ...(more > 0 ? [`and ${more} more`] : [])].join('; ');
}

function brief(text: string): string {
  return text.length > longest ? `${text.slice(0, longest)}…` : text;
}
