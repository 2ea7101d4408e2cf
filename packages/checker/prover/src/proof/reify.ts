import { key as keyText, mapping, modelValue, set, type TlaValue } from '@synod/tla';
import { integer, type SetValue, type Value } from '../encode/value.js';
import { interpret, type Model } from '../smt/finite-model.js';
import { bindings, cartesianProduct, is, type Term, type Variable } from '../smt/term.js';

/** The value is undefined or too large in the SMT model. */
export class NotRepresentableError extends Error {}

const maxElements = 1000;

/**
 * Evaluates a symbolic value in an SMT model, and returns the concrete TLA+ value.
 *
 * @param names maps the names of elements of the SMT model to the names of TLA+ model values
 */
export function reify(
  root: Value,
  model: Model,
  names: ReadonlyMap<string, string> = new Map(),
  rootEnvironment: ReadonlyMap<Variable, Term> = new Map(),
): TlaValue {
  type Environment = typeof rootEnvironment;
  const range = (from: Term, to: Term, environment: Environment): readonly Value[] => {
    const [first, last] = [interpret(from, model, environment), interpret(to, model, environment)] as [
      number,
      number,
    ];
    if (!(last - first < maxElements)) throw new NotRepresentableError();
    return Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => integer(first + index));
  };
  const elementsOf = (
    { interval, generators }: SetValue,
    outer: Environment,
  ): readonly (readonly [Value, Environment])[] =>
    interval
      ? range(...interval, outer).map((element) => [element, outer])
      : generators().flatMap(({ variables, guard, value }) =>
          cartesianProduct(variables.map(({ sort }) => model.domains(sort)))
            .map((values) => new Map([...outer, ...bindings(variables, values)]))
            .filter((environment) => interpret(guard, model, environment) === true)
            .map((environment) => [value, environment] as const),
        );
  const visit = (value: Value | undefined, environment: Environment): TlaValue => {
    switch (value?.kind) {
      case 'scalar': {
        const result = interpret(value.term, model, environment);
        if (typeof result !== 'object') return result;
        if (!is('literal', result)) throw new NotRepresentableError();
        return value.sort === 'String' ? result.text : modelValue(names.get(result.text) ?? result.text);
      }
      case 'union':
        return visit(
          value.cases.find(([guard]) => interpret(guard, model, environment) === true)?.[1],
          environment,
        );
      case 'record': {
        const fields = [...value.fields].map(([name, field]) => [name, visit(field, environment)] as const);
        return value.isTuple ? fields.map(([, field]) => field) : Object.fromEntries(fields);
      }
      case 'set':
        return set(elementsOf(value, environment).map(([element, inner]) => visit(element, inner)));
      case 'function': {
        const entries = elementsOf(value.domain, environment).map(
          ([key, inner]) => [visit(key, inner), visit(value.at(key), inner)] as const,
        );
        return mapping(new Map(entries.map((entry) => [keyText(entry[0]), entry])).values());
      }
      default:
        throw new NotRepresentableError();
    }
  };
  return visit(root, rootEnvironment);
}
