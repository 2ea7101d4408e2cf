// Writes calls, LET definitions and callbacks.
import type { FormulaDefinition as Definition, Formula, Local } from '@synod/compiler';
import { contains, definitionsIn, inlineCall, reachable } from '@synod/compiler/internal';
import {
  bind,
  type Code,
  callText,
  declare,
  gap,
  type Input,
  list,
  mark,
  narrowed,
  type Role,
  refusal,
  type Scope,
  write,
  writeValue,
} from './code.js';
import { softBreak } from './layout.js';
import { access } from './names.js';
import type { Type } from './types.js';
import * as types from './types.js';

/** Whether a definition cannot be a function of values: it primes a parameter, or stands for a variable of an instance. */
function isInlined(definition: Definition, { file: { module } }: Pick<Scope, 'file'>): boolean {
  const { facts } = module.lowering;
  if (definition.parameters.some((parameter) => facts.isPrimed(parameter))) return true;
  return definition.inner
    ? facts.readsOf(definition).next.size > 0
    : module.sourceOf(definition) === undefined;
}

export function writeCall(formula: Formula<'call'>, scope: Scope): Code {
  const { definition, arguments: operands, span } = formula;
  const { file } = scope;
  const { constants, lowering } = file.module;
  const type = file.flow(definition, 'result');
  if (constants.has(definition)) {
    file.constants.add(definition);
    return { text: `k${access(definition.name)}`, type };
  }
  // A LET definition has captured the current state.
  if (isInlined(definition, scope) || (definition.inner && scope.isPrimed && !isRigid(definition, scope))) {
    if (lowering.facts.isRecursive(definition))
      throw refusal(`the recursive operator ${definition.name} with primes`, span);
    return write(
      file.derive(formula, () => inlineCall(definition, operands, lowering)),
      scope,
    );
  }
  if (!definition.inner) return narrowed({ text: invocation(formula, 'value', scope).text, type }, scope);
  const { text } = scope.names.get(definition) as Code;
  return narrowed(
    { text: operands.length === 0 ? text : callText(text, argumentsOf(formula, scope)), type },
    scope,
  );
}

function isRigid(definition: Definition, { file }: Scope): boolean {
  return file.module.lowering.facts.readsOf(definition).now.size === 0;
}

/** The call of the function for a definition of the module. */
export function invocation(
  formula: Formula<'call'>,
  role: Role,
  scope: Scope,
): { readonly text: string; readonly operands: readonly string[] } {
  const { name, inputs, isConst } = scope.file.functionFor(formula.definition, role);
  const operands = argumentsOf(formula, scope);
  const pass = (input: Input): string =>
    input === 'k' ? input : scope[input === 's' ? 'now' : input].whole();
  return { text: isConst ? name : callText(name, [...inputs.map(pass), ...operands]), operands };
}

function argumentsOf({ definition, arguments: operands }: Formula<'call'>, scope: Scope): readonly string[] {
  const { file } = scope;
  return operands.map((argument, index) => {
    const parameter = definition.parameters[index] as Local;
    const code =
      argument.op === 'lambda'
        ? lambda(
            argument,
            argument.parameters.map((_, slot) => file.flow(parameter, slot)),
            scope,
          )
        : writeValue(argument, scope);
    file.flow(parameter, 'result', code.type);
    return code.text;
  });
}

/** The application of a parameter that is an operator. */
export function writeOperator({ local, arguments: operands }: Formula<'operator'>, scope: Scope): Code {
  const values = operands.map((argument) => writeValue(argument, scope));
  for (const [slot, { type }] of values.entries()) scope.file.flow(local, slot, type);
  return {
    text: callText((scope.names.get(local) as Code).text, values),
    type: scope.file.flow(local, 'result'),
  };
}

/** @returns an arrow function, with the type of its result */
export function lambda(
  { parameters, body, span }: Formula<'lambda'>,
  given: readonly Type[],
  outer: Scope,
  writeBody: typeof write = writeValue,
): Code {
  let scope = outer;
  const names = parameters.map((parameter, index) => {
    const [text, inner] = declare(scope, parameter.name);
    scope = bind(inner, parameter, { text, type: given[index] as Type });
    return text;
  });
  return arrow(names.join(', '), { body, span }, scope, writeBody);
}

/** @param result the return type, if TypeScript must be told */
export function arrow(
  parameters: string,
  { body, span }: Pick<Formula<'lambda'>, 'body' | 'span'>,
  scope: Scope,
  writeBody: typeof write,
  result: (code: Code) => string | undefined = ({ isLiteral, type }) =>
    isLiteral === true ? scope.file.nameOf(type) : undefined,
): Code {
  const { statements, code } = block(body, scope, writeBody);
  const annotation = result(code);
  const head = `(${parameters})${annotation === undefined ? '' : `: ${annotation}`} =>`;
  if (statements !== '')
    return { ...code, text: `${head} {\n${statements}${returned(code, body, scope)}\n}` };
  const text = code.text.startsWith('{') ? `(${code.text})` : code.text;
  return { ...code, text: head + gap(span, body.span, scope) + text };
}

export const returned = (code: Code, body: Formula, scope: Scope): string =>
  body.op === 'let' ? returned(code, body.body, scope) : `${mark(body.span, scope)}return ${code.text};`;

/** The declarations for the LETs at the top of a formula, and the rest. */
export function block(
  formula: Formula,
  outer: Scope,
  writeBody: typeof write,
): { readonly statements: string; readonly code: Code } {
  if (formula.op !== 'let') return { statements: '', code: writeBody(formula, outer) };
  const [own, scope] = declarations(formula.definitions, [formula.body], outer);
  const { statements, code } = block(formula.body, scope, writeBody);
  return { statements: own + statements, code };
}

export function writeLet(formula: Formula<'let'>, scope: Scope): Code {
  const { statements, code } = block(formula, scope, writeValue);
  if (statements === '') return code;
  return {
    text: `((): ${scope.file.nameOf(code.type)} => {\n${statements}${returned(code, formula, scope)}\n})()`,
    type: code.type,
  };
}

/** The definitions among `candidates` that some formulas need. */
export function neededBy(
  formulas: readonly Formula[],
  candidates: readonly Definition[],
): readonly Definition[] {
  const used = reachable(formulas.flatMap((formula) => [...definitionsIn(formula)]));
  return candidates.filter((definition) => used.has(definition));
}

const totalOperators = new Set(
  '= # \\in \\notin ~ => <=> \\cup \\cap \\ \\subseteq + - * < > <= >= Append Len DOMAIN Cardinality'.split(
    ' ',
  ),
);

/** The field of a bound record is read without a check. */
const isField = (part: Formula): boolean =>
  part.op === 'apply' &&
  part.function.op === 'local' &&
  part.argument.op === 'constant' &&
  typeof part.argument.value === 'string';

/** Whether a formula may fail although its operands have the types that it needs. A called function may assume a type. */
const mayFail = (formula: Formula): boolean =>
  contains(formula, (part) => {
    if (part.op === 'call') return part.arguments.length > 0;
    if (part.op === 'builtin') return !totalOperators.has(part.name);
    return ['apply', 'except', 'choose', 'case', 'operator', 'enabled'].includes(part.op) && !isField(part);
  });

/** TLA+ evaluates a definition only where it is used. One that may fail elsewhere waits for that. */
export function declarations<S extends Scope>(
  all: readonly Definition[],
  users: readonly Formula[],
  outer: S,
): readonly [string, S] {
  const { file } = outer;
  const { facts } = file.module.lowering;
  const definitions = all.filter((definition) => !isInlined(definition, outer));
  let scope = outer;
  const names = definitions.map((definition) => {
    const [name, inner] = declare(scope, definition.name);
    scope = bind(inner, definition, {
      text: definition.parameters.length > 0 ? name : `${name}()`,
      type: types.never,
    });
    return name;
  });
  const statements = definitions.map((definition, index) => {
    const { parameters, body } = definition;
    const resultOf = ({ type }: Code): string => file.nameOf(file.flow(definition, 'result', type));
    const start = `${mark(body.span, scope)}const ${names[index]}`;
    const isNeeded = users.some((user) => facts.strictDependencies(user).has(definition));
    const isCandidate =
      parameters.length === 0 && !facts.isRecursive(definition) && (isNeeded || !mayFail(body));
    const code = isCandidate ? writeValue(body, scope) : undefined;
    // An assertion, here or in a definition that this one calls, stands for a guard that may come later.
    if (code !== undefined && (isNeeded || !/ as |\b\w+\((?:|k?,?\s?s)\)/.test(code.text))) {
      scope = bind(scope, definition, { text: names[index] as string, type: types.never });
      const result = resultOf(code);
      const isInferred =
        ['call', 'apply', 'choose', 'filter'].includes(body.op) && result === file.nameOf(code.type);
      return `${start}${isInferred ? '' : `: ${result}`} =${softBreak}${code.text};\n`;
    }
    const [declared, inner] = declareParameters(parameters, scope);
    const { text } = arrow(list(declared), { body, span: body.span }, inner, writeValue, resultOf);
    return `${start} = ${parameters.length > 0 ? text : callText('lazy', [text])};\n`;
  });
  return [statements.join(''), scope];
}

export function declareParameters<S extends Scope>(
  parameters: readonly Local[],
  outer: S,
): readonly [readonly string[], S] {
  const { file } = outer;
  let scope = outer;
  const texts = parameters.map((parameter) => {
    const [text, inner] = declare(scope, parameter.name);
    const type = file.flow(parameter, 'result');
    scope = bind(inner, parameter, { text, type });
    const slots = Array.from(
      { length: parameter.arity },
      (_, slot) => `x${slot + 1}: ${file.nameOf(file.flow(parameter, slot))}`,
    );
    return `${text}: ${parameter.arity === 0 ? '' : `(${slots.join(', ')}) => `}${file.nameOf(type)}`;
  });
  return [texts, scope];
}
