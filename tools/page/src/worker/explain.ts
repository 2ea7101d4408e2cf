import type { Modules, Span } from '@synod/compiler';
import { type AbstractStep, followRefinements, type Guard, type Refinements } from '@synod/compiler/internal';
import { shownConjuncts } from '@synod/conformance/browser/internal';
import { key, SynodError } from '@synod/tla';
import type { ConditionText, DefinitionText, Outline, StepExplanation, StepImage } from '../run/types.js';
import { parseState } from '../state/values.js';
import type { EnabledStep, ModelSource, StateText } from '../types.js';
import { type LoadedModel, withModel } from './load.js';
import { toProblem } from './problem.js';
import { weakenedModel } from './weaken.js';

/** Explains steps by the specification as it is written, even if they are those of a model with fewer guards. */
export class Explainer {
  readonly outline: Outline;
  /** The model without the guards that are switched off. */
  readonly weakened: ModelSource;
  readonly #modules: Modules;
  readonly #refinements: Refinements;
  readonly #removed: readonly Guard[];

  private constructor(source: ModelSource, model: LoadedModel, off: readonly string[]) {
    this.#modules = model.modules;
    this.#refinements = refinementsOf(model);
    const { module, abstractions, guards, omissions } = this.#refinements;
    this.#removed = guards.filter(({ id }) => off.includes(id));
    this.weakened = weakenedModel(source, this.#removed);
    this.outline = {
      module,
      guards,
      omissions,
      levels: abstractions.map(({ imageOf: _, ...level }) => level),
      files: [...model.modules.values()].flatMap(({ isBuiltIn, file }) => (isBuiltIn === true ? [] : file)),
    };
  }

  /** @throws InputError if the model cannot be parsed */
  static open(source: ModelSource, off: readonly string[] = []): Promise<Explainer> {
    return withModel(source, (model) => new Explainer(source, model, off));
  }

  /** @param before undefined for the first state of a run */
  explain(before: StateText | undefined, { label, state, isObserved }: EnabledStep): StepExplanation {
    const from = before && parseState(before);
    const to = parseState(state);
    const inputs = from === undefined ? { now: to } : { now: from, next: to, step: label };
    const values = this.#refinements.valuesOf(inputs, this.#removed);
    const { sources = [], parts = [], bypassed = [] } = values ?? {};
    // Between two states of a trace there may be hidden steps, whose sum need not have a counterpart.
    const abstractions = values === undefined && isObserved === true ? [] : this.#refinements.abstractions;
    const definitions = sources.flatMap((span) => definitionAt(this.#modules, span) ?? []);
    return {
      bypassed,
      parts: parts.map(({ span: { file, line }, ...part }) => ({ file, line, ...part })),
      definitions: [
        ...new Map(definitions.map((found) => [`${found.module}!${found.name}`, found])).values(),
      ],
      images: abstractions.map(({ imageOf }) => toStepImage(imageOf(from, to))),
    };
  }
}

/** A model whose properties cannot be followed can still be stepped through. Its compiler reports any real error. */
function refinementsOf({ modules, root, config }: LoadedModel): Refinements {
  try {
    return followRefinements(modules, root, config);
  } catch (error) {
    if (!(error instanceof SynodError)) throw error;
    return {
      module: root,
      abstractions: [],
      guards: [],
      omissions: [error.message],
      valuesOf: () => undefined,
    };
  }
}

function definitionAt(modules: Modules, { file, line }: Span): DefinitionText | undefined {
  const module = [...modules.values()].find((candidate) => candidate.file === file);
  const unit = module?.units.findLast(({ type, span }) => type === 'definition' && span.line <= line);
  if (module === undefined || unit?.type !== 'definition') return undefined;
  const { line: first, endLine } = unit.span;
  const lines = module.lines.slice(first - 1, endLine).map((text, index) => ({ line: first + index, text }));
  return { module: module.name, name: unit.name, file, lines };
}

function toStepImage(image: ReturnType<Refinements['abstractions'][number]['imageOf']>): StepImage {
  const { kind, state, step, error } = image;
  return {
    kind,
    state: state && Object.fromEntries(Object.entries(state).map(([name, value]) => [name, key(value)])),
    label: step?.label,
    ties: step?.ties,
    conditions: step === undefined ? [] : conditionsOf(step),
    problem: error && toProblem(error),
  };
}

/** A true assignment is omitted unless it has a witness, because the state already shows its effect. */
function conditionsOf({ holds, conditions }: AbstractStep): readonly ConditionText[] {
  return conditions
    .filter(({ isGuard, witness }) => !holds || isGuard || witness.length > 0)
    .map(({ text, witness, explanation }) => ({
      text,
      witness: witness.map(([name, value]) => `${name} = ${key(value)}`).join(', '),
      causes: holds ? [] : shownConjuncts([explanation]),
    }));
}
