// Passes the JSON of an event straight to a compiled engine, and compares it with the engine's own values.

import { type Engine, type KnownValue, withSuccessorQuery } from '@synod/compiler';
import {
  type ConcreteValue,
  type EngineHeap,
  type EngineStates,
  exclusionOf,
  internedValues,
} from '@synod/compiler/internal';
import { EvaluationError, InputError, nameOf, type TlaValue } from '@synod/tla';
import type { DirectStep, PlainEvent, PlainValues } from './direct-step.js';
import { knownValueOf, type ModelValueLookup } from './known-values.js';
import { matchesInterned } from './match-interned.js';
import { type Pattern, resolveModelValues } from './pattern.js';

export function compiledStep(
  engine: Engine,
  heap: EngineHeap,
  states: EngineStates,
  modelValue: ModelValueLookup,
): DirectStep {
  const { actions, variables, successor } = engine;
  const indices = new Map(actions.map(({ name }, index) => [name, index]));
  const positions = actions.map(({ formals }) => Object.keys(formals));
  const from = new Int32Array(engine.width);
  // The step in progress. Closures over these would cost as much as the step.
  let event: PlainEvent;
  let action: number;
  let names: readonly string[];
  let found: number | undefined;
  let isUnique: boolean;
  const emit = (label: number): void => {
    isUnique &&= exclusionOf(engine, from) === undefined;
    const { items } = heap.valueAt(label) as ConcreteValue & object;
    if (items[0] !== action) return;
    for (let i = 0; i < names.length; i++)
      if (!isMatch(event.parameters, names[i] as string, items[i + 1] as ConcreteValue, modelValue)) return;
    for (let i = 0; i < variables.length; i++)
      if (!isMatch(event.state, variables[i] as string, heap.valueAt(successor[i] as number), modelValue))
        return;
    const to = states.add();
    isUnique &&= to === (found ?? to);
    found = to;
  };
  const generate = (): number | undefined => {
    found = undefined;
    isUnique = true as boolean;
    engine.next(from, 0, emit);
    return isUnique ? found : undefined;
  };
  return (state, next) => {
    event = next;
    action = indices.get(event.action) ?? -1;
    const formals = actions[action]?.formals;
    const logged = event.parameters?.json;
    const isPositional = Array.isArray(logged);
    if (formals === undefined || (isPositional && logged.length !== formals.length)) return undefined;
    names = isPositional ? (positions[action] as string[]) : formals;
    const parameters = knownValues(event.parameters, names, modelValue);
    const after = knownValues(event.state, variables, modelValue);
    if (parameters === undefined || after === undefined) return undefined;
    from.set(states.words(state));
    try {
      return withSuccessorQuery({ action, parameters, after }, generate);
    } catch (error) {
      if (error instanceof EvaluationError || error instanceof InputError) return undefined;
      throw error;
    }
  };
}

function isMatch(
  logged: PlainValues | undefined,
  name: string,
  value: ConcreteValue,
  modelValue: ModelValueLookup,
): boolean {
  if (logged === undefined || internedValues.hasJson(value, logged.json[name])) return true;
  return !Object.hasOwn(logged.json, name) || matchesInterned(logged.get(name) as Pattern, value, modelValue);
}

/** Undefined if a logged name is not among these. */
function knownValues(
  logged: PlainValues | undefined,
  names: readonly string[],
  modelValue: ModelValueLookup,
): readonly (KnownValue | undefined)[] | undefined {
  const known = new Array<KnownValue | undefined>(names.length);
  if (logged === undefined) return known;
  const { json } = logged;
  for (const name in json) {
    const index = names.indexOf(name);
    if (index < 0) return undefined;
    known[index] = knownScalar(json[name], modelValue) ?? new KnownObject(logged, name, modelValue);
  }
  return known;
}

function knownScalar(json: unknown, modelValue: ModelValueLookup): KnownValue | undefined {
  const values = typeof json === 'object' ? undefined : resolveModelValues(json as TlaValue, modelValue);
  return values && { values, partial: false };
}

/** Builds its pattern only if a step needs more than a scalar field. */
class KnownObject implements KnownValue {
  readonly partial = true;
  readonly #logged: PlainValues;
  readonly #name: string;
  readonly #modelValue: ModelValueLookup;
  #general: KnownValue | undefined;

  constructor(logged: PlainValues, name: string, modelValue: ModelValueLookup) {
    this.#logged = logged;
    this.#name = name;
    this.#modelValue = modelValue;
  }

  get values(): readonly TlaValue[] {
    return this.#known().values;
  }

  at(argument: TlaValue): KnownValue | undefined {
    const fields = this.#logged.json[this.#name] as PlainValues['json'];
    const name = typeof argument === 'symbol' ? nameOf(argument) : argument;
    const isField = typeof name === 'string' && Object.hasOwn(fields, name);
    return (
      (isField ? knownScalar(fields[name], this.#modelValue) : undefined) ?? this.#known().at?.(argument)
    );
  }

  #known(): KnownValue {
    this.#general ??= knownValueOf(this.#logged.get(this.#name) as Pattern, this.#modelValue) as KnownValue;
    return this.#general;
  }
}
