import type { Guard, Refinements, StepValues } from '@synod/compiler/internal';
import type { Conjunct } from '@synod/conformance/internal';
import type { EnabledStep, Problem, StateText } from '../types.js';

type Abstraction = Refinements['abstractions'][number];

/** An abstract specification that the model is claimed to refine. */
export type Level = Omit<Abstraction, 'imageOf'>;

/** The parts of a model that the view offers. */
export interface Outline extends Pick<Refinements, 'module' | 'omissions'> {
  readonly levels: readonly Level[];
  readonly guards: readonly Guard[];
  /** The files of its modules, without the standard ones. */
  readonly files: readonly string[];
}

export interface CodeLine {
  /** 0 if it is not shown. */
  readonly line: number;
  readonly text: string;
}

/** The source of a definition. */
export interface DefinitionText {
  readonly module: string;
  readonly name: string;
  readonly file: string;
  readonly lines: readonly CodeLine[];
}

/** A condition with its truth value, or a binding, and the line on which it starts. */
export type LinePart = Omit<StepValues['parts'][number], 'span'> & {
  readonly file: string;
  readonly line: number;
};

/** A step, or the first state of a run, as the model and each level above it see it. */
export interface StepExplanation extends Pick<StepValues, 'bypassed'> {
  /** For a step that was given, the same step as the worker computes it, with its description. */
  readonly computed?: EnabledStep | undefined;
  /** Empty if no single action of the model takes the step. */
  readonly definitions: readonly DefinitionText[];
  readonly parts: readonly LinePart[];
  readonly images: readonly StepImage[];
}

/** The value of an expression in each state of a run, or why it has none. */
export interface ExpressionValues {
  readonly values?: readonly { readonly value?: string; readonly problem?: Problem }[];
  readonly problem?: Problem;
}

/** A conjunct of an abstract action. */
export interface ConditionText {
  readonly text: string;
  /** For example, `Q = {a1, a2}, c = -1`. Empty if the conjunct has no `\E`. */
  readonly witness: string;
  /** The innermost false conjuncts. Empty if the conjunct holds. */
  readonly causes: readonly Conjunct[];
}

/** A step or an initial state of the model, as one level sees it. */
export interface StepImage {
  readonly kind: ReturnType<Abstraction['imageOf']>['kind'];
  readonly state: StateText | undefined;
  /** The abstract action or, for a violation, the one that comes closest. */
  readonly label: string | undefined;
  /** The other actions with as many false conjuncts. */
  readonly ties?: readonly string[] | undefined;
  readonly conditions: readonly ConditionText[];
  readonly problem: Problem | undefined;
}

/** An action in English, TLA+ and TypeScript. `action-texts.mjs` produces this data at build time. */
export interface ActionTexts {
  readonly module: string;
  readonly name: string;
  /** Its TLA+ definition. */
  readonly text: string;
  readonly summary?: string;
  /** The file that contains the action's line-by-line TypeScript transcription. */
  readonly typeScript: string;
  readonly rows: readonly {
    readonly description: string;
    readonly tla: CodeLine;
    readonly typeScript: readonly CodeLine[];
    /** The lines of production code that enforce this conjunct. */
    readonly production: readonly CodeLine[];
  }[];
  /** The production functions that implement the action. */
  readonly production: readonly { readonly file: string; readonly lines: readonly CodeLine[] }[];
}
