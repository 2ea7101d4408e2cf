// Writes the definitions that some roots need, as functions. Types flow forwards, from the constants and Init through
// every assignment and call, so all is written again until no type grows.
import type { FormulaDefinition as Definition, Formula, Plan } from '@synod/compiler';
import { type ParametricModule, reachable } from '@synod/compiler/internal';
import type { Action, Actions } from './actions.js';
import {
  type Code,
  type FileContext,
  type Input,
  list,
  type Role,
  type Scope,
  stateNamed,
  writeCondition,
  writeValue,
} from './code.js';
import { block, declareParameters, returned } from './definitions.js';
import { expression } from './expression.js';
import { documentation, layOut } from './layout.js';
import { freeName, quoted, reservedValues } from './names.js';
import { enabled, labelOf, startOfPath, statements } from './statements.js';
import type { Type } from './types.js';
import * as types from './types.js';

interface WrittenFunction extends ReturnType<FileContext['functionFor']> {
  readonly definition: Definition;
  readonly role: Role;
  /** Whether it must give a Boolean. */
  readonly isCondition: boolean;
  text: string;
}

const typed = (input: Input): string => `${input}: ${input === 'k' ? 'Constants' : 'State'}`;

export class Writer implements FileContext {
  readonly module: ParametricModule;
  readonly strings: Set<string> = new Set();
  readonly constants: Set<Definition> = new Set();
  readonly functions: WrittenFunction[] = [];
  /** Types get names only once they are final. */
  nameOf: (type: Type) => string = types.keyOf;
  readonly #actions: Actions;
  readonly #taken = new Set([...reservedValues, 'next']);
  readonly #types = new Map<object, Map<string | number, Type>>();
  readonly #derived = new WeakMap<Formula, Formula>();
  readonly #enabled = new WeakMap<Formula, Plan>();
  #hasChanged = false;

  constructor(module: ParametricModule, actions: Actions) {
    this.module = module;
    this.#actions = actions;
  }

  write(formula: Formula, scope: Scope): Code {
    return expression(formula, scope, ({ action }, inner) =>
      enabled(
        this.#enabled.getOrInsertComputed(action, () => this.#actions.plan(action, 'action', 'enabled')),
        this.#actions,
        inner,
      ),
    );
  }

  flow(owner: object, slot: string | number, type: Type = types.never): Type {
    const slots = this.#types.getOrInsertComputed(owner, () => new Map());
    const before = slots.get(slot) ?? types.never;
    const after = type.length === 0 ? before : types.truncate(types.join(before, type));
    if (types.keyOf(after) === types.keyOf(before)) return before;
    this.#hasChanged = true;
    slots.set(slot, after);
    return after;
  }

  derive(from: Formula, derive: () => Formula): Formula {
    return this.#derived.getOrInsertComputed(from, derive);
  }

  isTaken(name: string): boolean {
    return this.#taken.has(name);
  }

  takeName(wanted: string): string {
    const name = freeName(wanted, (other) => this.isTaken(other));
    this.#taken.add(name);
    return name;
  }

  /** @param fixed the signature, if the specification calls the function */
  functionFor(
    definition: Definition,
    role: Role,
    fixed?: Pick<WrittenFunction, 'inputs' | 'isCondition'>,
  ): WrittenFunction {
    const known = this.functions.find((other) => other.definition === definition && other.role === role);
    if (known !== undefined) return known;
    const { constants, lowering } = this.module;
    const { now, next } = lowering.facts.readsOf(definition);
    const needs = {
      k: [...reachable([definition])].some((used) => constants.has(used)),
      s: now.size > 0 && role !== 'initial',
      next: next.size > 0 && role === 'value',
    };
    const { inputs = (['k', 's', 'next'] as const).filter((input) => needs[input]), isCondition = false } =
      fixed ?? {};
    const isConst =
      fixed === undefined && definition.parameters.length === 0 && definition.body.op === 'constant';
    const added = {
      definition,
      role,
      name: this.takeName(definition.name),
      inputs,
      isCondition,
      isConst,
      text: '',
    };
    this.functions.push(added);
    this.#hasChanged = true;
    return added;
  }

  /** Writes every function until nothing changes. */
  settle(): void {
    do {
      this.#hasChanged = false;
      for (const written of this.functions) written.text = this.#function(written);
    } while (this.#didChange());
  }

  #didChange(): boolean {
    return this.#hasChanged;
  }

  scopeOf(span: Scope['span']): Scope {
    return {
      file: this,
      now: stateNamed('s', this),
      next: stateNamed('next', this),
      isPrimed: false,
      names: new Map(),
      taken: new Set(),
      facts: new Map(),
      span,
    };
  }

  #function({ definition, role, name, inputs, isCondition, isConst }: WrittenFunction): string {
    const { body } = definition;
    const [parameters, scope] = declareParameters(definition.parameters, this.scopeOf(body.span));
    const signature = `(${list([...inputs.map(typed), ...parameters])})`;
    if (role !== 'value') return this.#generator(definition, role, name + signature, scope);
    const { statements: lets, code } = block(body, scope, isCondition ? writeCondition : writeValue);
    const result = this.nameOf(this.flow(definition, 'result', code.type));
    if (isConst)
      return `export const ${name}${typeof (body as Formula<'constant'>).value === 'string' ? '' : `: ${result}`} = ${code.text};`;
    const rest = `{\n${lets}${returned(code, body, scope)}\n}`;
    // As in TLC, a constant is evaluated once.
    const isCached =
      parameters.length === 0 &&
      !inputs.includes('s') &&
      !inputs.includes('next') &&
      !code.type.every(types.isScalar);
    return isCached
      ? `export const ${name} = once(${signature}: ${result} => ${rest});`
      : `export function ${name}${signature}: ${result} ${rest}`;
  }

  #generator(definition: Definition, role: Exclude<Role, 'value'>, head: string, scope: Scope): string {
    const { variables, nextName } = this.module;
    const { plan, assigns, gives } = this.#actions.of(definition, role) as Action;
    const isMost = assigns.length > variables.length / 2;
    const names = variables.filter((_, variable) => assigns.includes(variable) !== isMost).map(quoted);
    const state = names.length === 0 ? 'State' : `${isMost ? 'Omit' : 'Pick'}<State, ${names.join(' | ')}>`;
    const formals = definition.parameters.map(({ name }) => name);
    const values = definition.parameters.map((local) => (scope.names.get(local) as Code).text);
    const label = labelOf(definition.action ?? nextName, formals, values);
    const body = statements(plan, startOfPath(scope, { actions: this.#actions, role, gives, label }));
    const result = gives === 'changes' ? state : `Iterable<${gives === 'steps' ? `Step<${state}>` : state}>`;
    return `export function${gives === 'changes' ? '' : '*'} ${head}: ${result} {\n${body}\n}`;
  }

  /** The functions in the order of their definitions, with the module's comments. Those of the libraries come last. */
  laidOut(): readonly string[] {
    const { modules } = this.module;
    const placed = this.functions.map((written) => ({
      ...written,
      source: this.module.sourceOf(written.definition),
    }));
    const rankOf = ({ definition, source }: (typeof placed)[number]): number =>
      (source?.module.isBuiltIn === true
        ? modules.length
        : modules.findIndex(({ file }) => file === definition.body.span.file)) *
        1e7 +
      definition.body.span.line;
    return placed
      .toSorted((a, b) => rankOf(a) - rankOf(b))
      .map(({ definition, text, source, isConst }) => {
        const module = source?.module ?? modules.find(({ file }) => file === definition.body.span.file);
        const code = layOut(
          text,
          isConst || module === undefined ? undefined : { module, span: definition.body.span },
        );
        const { unit } = source ?? {};
        if (unit === undefined || !('name' in unit)) return code;
        return `${documentation(module?.isBuiltIn === true ? '' : unit.documentation, `@spec ${module?.name}!${unit.name}`)}\n${code}`;
      });
  }
}
