import type { EngineOperator } from '@synod/compiler';
import { isTuple, parseValue, type TlaValue } from '@synod/tla';

/** An operator name and the arguments that are already bound. */
export interface AppliedName {
  readonly name: string;
  readonly boundArguments: readonly TlaValue[];
}

/** Matches a parenthesized argument list. Function values contain one nested level of parentheses. */
const argumentList = /\(((?:[^()]|\([^()]*\))*)\)/g;

/** Parses a name such as `Chosen(1)`, which is used when an operator is compared separately for each argument tuple. */
export function parseAppliedName(name: string): AppliedName {
  const boundArguments: TlaValue[] = [];
  const baseName = name.replace(argumentList, (_, list: string) => {
    const parsed = parseValue(`<<${list}>>`);
    if (isTuple(parsed)) boundArguments.push(...parsed);
    return '';
  });
  return { name: baseName, boundArguments };
}

/** Resolves a name such as `Chosen(1)` to a partially applied operator, given a lookup for `Chosen`. */
export function resolveAppliedOperator(
  name: string,
  find: (name: string) => EngineOperator | undefined,
): EngineOperator | undefined {
  const { name: baseName, boundArguments } = parseAppliedName(name);
  const operator = find(baseName);
  if (operator === undefined || boundArguments.length === 0) return operator;
  const { formals, value, bind } = operator;
  return {
    formals: formals.slice(boundArguments.length),
    value: (states, at, parameters) => value(states, at, [...boundArguments, ...parameters]),
    ...(bind === undefined
      ? {}
      : { bind: (parameters) => bind(parameters.map((tuple) => [...boundArguments, ...tuple])) }),
  };
}
