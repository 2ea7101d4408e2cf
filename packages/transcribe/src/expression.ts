// Writes a formula as an expression.
import type { Formula } from '@synod/compiler';
import { expandUnchanged } from '@synod/compiler/internal';
import { key } from '@synod/tla';
import { functionConstructor, image, isPositions, quantifier, selection } from './binders.js';
import { builtins, generic } from './builtins.js';
import {
  assuming,
  type Code,
  callText,
  gap,
  items,
  narrowed,
  operand,
  precedence,
  refusal,
  type Scope,
  write,
  writeCondition,
  writeSet,
  writeValue,
} from './code.js';
import { junction } from './conditions.js';
import { writeCall, writeLet, writeOperator } from './definitions.js';
import { application, exception } from './functions.js';
import { property, quoted } from './names.js';
import * as types from './types.js';

/** @param enabled writes `ENABLED A`, which takes statements */
export function expression(
  formula: Formula,
  scope: Scope,
  enabled: (action: Formula<'enabled'>, scope: Scope) => Code,
): Code {
  const { file } = scope;
  switch (formula.op) {
    case 'constant':
      return literal(formula, scope);
    case 'variable':
      return narrowed(scope.now.read(formula.index), scope);
    case 'local':
      return narrowed(scope.names.get(formula.local) as Code, scope);
    case 'prime':
      return write(formula.of, { ...scope, now: scope.next, isPrimed: true });
    case 'unchanged':
      return write(
        file.derive(formula, () => expandUnchanged(formula, file.module.lowering)),
        scope,
      );
    case 'enabled':
      return enabled(formula, scope);
    case 'call':
      return writeCall(formula, scope);
    case 'operator':
      return writeOperator(formula, scope);
    case 'let':
      return writeLet(formula, scope);
    case 'and':
    case 'or':
      return junction(formula, scope);
    case 'forall':
    case 'exists':
      return quantifier(formula, scope);
    case 'filter':
    case 'choose':
      return selection(formula, scope);
    case 'map':
      return image(formula, scope);
    case 'function':
      return functionConstructor(formula, scope);
    case 'apply':
      return application(write(formula.function, scope), formula.argument, scope);
    case 'except':
      return exception(formula, scope);
    case 'if':
      return conditional(
        [{ condition: formula.condition, value: formula.consequent }],
        formula.alternative,
        scope,
      );
    case 'case':
      return conditional(formula.arms, formula.other, scope);
    case 'builtin': {
      const [first, second] = formula.arguments as [Formula, Formula];
      const writer = builtins.get(formula.name);
      if (writer !== undefined) return narrowed(writer(scope, first, second, formula), scope);
      throw refusal(
        formula.name === 'unsupported' && first.op === 'constant'
          ? (first.value as string)
          : `\`${formula.name}\``,
        formula.span,
      );
    }
    default:
      return collection(formula, scope);
  }
}

function literal({ value }: Formula<'constant'>, { file }: Scope): Code {
  if (typeof value !== 'string') {
    const isNegative = typeof value === 'number' && value < 0;
    return {
      text: typeof value === 'boolean' ? String(value) : key(value),
      type: typeof value === 'boolean' ? types.boolean : types.number,
      precedence: isNegative ? precedence.unary : precedence.call,
    };
  }
  file.strings.add(value);
  return { text: quoted(value), type: types.literal(value) };
}

function conditional(arms: Formula<'case'>['arms'], other: Formula | undefined, scope: Scope): Code {
  const [arm, ...others] = arms;
  if (arm === undefined)
    return other === undefined
      ? { text: "fail('no arm of the CASE applies')", type: types.never }
      : writeValue(other, scope);
  const condition = writeCondition(arm.condition, scope);
  const consequent = writeValue(arm.value, assuming(scope, condition, true));
  const alternative = conditional(others, other, assuming(scope, condition, false));
  const next = others[0]?.condition ?? other ?? arm.value;
  const text = `${operand(condition, precedence.or)}${gap(arm.condition.span, arm.value.span, scope)}? ${operand(consequent, precedence.or)}${gap(arm.value.span, next.span, scope)}: ${operand(alternative, precedence.conditional)}`;
  const type = types.join(consequent.type, alternative.type);
  const isLiteral = [consequent, alternative].some(
    (branch) =>
      branch.isLiteral === true || (!type.every(types.isScalar) && !types.isSubtype(type, branch.type)),
  );
  return { text, type, precedence: precedence.conditional, isLiteral };
}

function collection(formula: Formula, scope: Scope): Code {
  if (formula.op === 'functionSet') {
    const sets = [writeSet(formula.domain, scope), writeSet(formula.range, scope)];
    const [domain, range] = sets.map(({ type }) => types.elementOf(type)) as [types.Type, types.Type];
    const isSequence = isPositions(formula.domain, scope);
    return {
      text: callText(isSequence ? 'sequences' : 'functions', sets),
      type: types.setOf(isSequence ? types.sequenceOf(range) : types.functionOf(domain, range)),
    };
  }
  if (formula.op === 'record' || formula.op === 'recordSet') {
    const [names, parts] = [formula.fields.map(({ name }) => name), formula.fields.map(({ value }) => value)];
    for (const name of names) scope.file.strings.add(name);
    const codes = parts.map((part) => (formula.op === 'record' ? writeValue : writeSet)(part, scope));
    const text = `{ ${items(
      parts,
      codes.map((code, index) => property(names[index] as string, code.text)),
      scope,
    )} }`;
    if (formula.op === 'record')
      return {
        text,
        type: types.recordOf(
          names,
          codes.map(({ type }) => type),
        ),
        isLiteral: true,
      };
    return {
      text: `records(${text})`,
      type: types.setOf(
        types.recordOf(
          names,
          codes.map(({ type }) => types.elementOf(type)),
        ),
      ),
    };
  }
  if (formula.op !== 'set' && formula.op !== 'tuple' && formula.op !== 'product')
    throw refusal(`\`${formula.span.text}\``, formula.span);
  const codes = formula.elements.map((element) =>
    (formula.op === 'product' ? writeSet : writeValue)(element, scope),
  );
  const texts = items(
    formula.elements,
    codes.map(({ text }) => text),
    scope,
  );
  if (formula.op === 'tuple')
    return { text: `[${texts}]`, type: types.tupleOf(codes.map(({ type }) => type)), isLiteral: true };
  if (formula.op === 'product')
    return {
      text: `tuples(${texts})`,
      type: types.setOf(types.tupleOf(codes.map(({ type }) => types.elementOf(type)))),
    };
  const element = types.join(...codes.map(({ type }) => type));
  if (types.isOnly(element, 'string')) return { text: `strings(${texts})`, type: types.setOf(element) };
  const { text } = generic('set', [`[${texts}]`], codes, scope);
  return { text, type: types.setOf(element) };
}
