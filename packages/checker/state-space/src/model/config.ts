import type { Constants } from '@synod/spec';
import {
  type Config,
  fromJson,
  InputError,
  isTuple,
  type Json,
  key,
  modelValue,
  set,
  TlaSet,
  type TlaValue,
} from '@synod/tla';
import { didYouMean } from '@synod/tla/internal';
import { isArray } from '../is-array.js';
import { equalsLogged, traceKey, untypedKey } from '../space/pattern.js';
import type { TraceHeader } from './trace-header.js';

/** The names of the model values that a cfg file declares. */
export function modelValuesOf({ constants }: Config): ReadonlySet<string> {
  const names = new Set<string>();
  const visit = (value: TlaValue): void => {
    if (typeof value === 'symbol') names.add(value.description ?? '');
    else if (value instanceof TlaSet) value.elements.forEach(visit);
  };
  Object.values(constants).forEach(visit);
  return names;
}

/**
 * Rejects an error trace if the cfg file has an ALIAS, because TLC then prints the alias instead of the variables.
 *
 * @throws InputError if the cfg file has an ALIAS
 */
export function assertNoAlias({ alias, places }: Config): void {
  if (alias === undefined) return;
  const message = `ALIAS ${alias} replaces the variables' values in an error trace. Run TLC without it.`;
  throw new InputError('alias', message, places.get(alias));
}

/** The constraints of a cfg file, such as `CONSTRAINT Bound`. */
export function constraintNames(config: Config | undefined): readonly string[] {
  return [
    ...(config?.constraints ?? []).map((name) => `CONSTRAINT ${name}`),
    ...(config?.actionConstraints ?? []).map((name) => `ACTION_CONSTRAINT ${name}`),
  ];
}

/** Whether a model has constraints, in which case TLC counts transitions that it omits from its graph. */
export function isConstrained(
  { constraints, actionConstraints }: Config,
  printsTransitions: boolean,
): boolean {
  // If TLC printed the transitions, one ACTION_CONSTRAINT exists only to print them. It is always true, so it does not count.
  return constraints.length > 0 || actionConstraints.length > (printsTransitions ? 1 : 0);
}

/**
 * Decodes the constants in a trace's header. Strings are model values, as in the cfg files of the bundled models.
 * Arrays are sets, because none of those models has a sequence as a constant.
 *
 * @throws InputError for a constant that the specification does not have
 */
export function headerConstants(
  { header }: { readonly header: TraceHeader },
  names: readonly string[],
): Constants {
  const constants: { [name: string]: TlaValue } = {};
  for (const [name, json] of header.constants) {
    if (!names.includes(name)) {
      const message = `constants.${name}: ${header.spec ?? 'the specification'} has no constant ${name}${didYouMean(name, names)}; ${names.length === 1 ? 'its only constant is' : 'its constants are'} ${names.join(', ')}.`;
      throw new InputError('unknown-constant', message, header.place);
    }
    constants[name] = decodeConstant(json, `constants.${name}`, header.place);
  }
  return constants;
}

function decodeConstant(json: Json, field: string, location: TraceHeader['place']): TlaValue {
  if (typeof json === 'string') return modelValue(json);
  if (isArray(json))
    return set(json.map((element, i) => decodeConstant(element, `${field}[${i}]`, location)));
  if (typeof json === 'object' && json !== null && Object.keys(json).join() === '#set') {
    return decodeConstant(json['#set'] as Json, field, location);
  }
  try {
    return fromJson(json, { place: location });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, `${field}: ${error.message}`, location, { cause: error });
  }
}

/**
 * Rejects a trace whose constants differ from the model's.
 *
 * @param modelName the model's name, for the message
 * @param advice what the message tells the user to do
 */
export function assertConstantsMatch(
  trace: { readonly header: TraceHeader },
  constants: Constants,
  modelName: string,
  advice: string = 'Use the model that the trace was recorded for, or synod validate --engine model, which takes the constants from the trace',
): void {
  for (const [name, value] of Object.entries(headerConstants(trace, Object.keys(constants)))) {
    const expected = constants[name] as TlaValue;
    if (key(value) === key(expected) || traceKey(value) === traceKey(expected)) continue;
    const logged = fromJson(trace.header.constants.get(name));
    if (equalsLogged(logged, expected, 'or-set')) continue;
    if (trace.header.format === 'itf' && untypedKey(value) === untypedKey(expected)) continue;
    // Shown in the form of the model's value, so that only real differences stand out.
    const shown = (key(expected) === traceKey(expected) ? traceKey : key)(isTuple(expected) ? logged : value);
    const message = `constants.${name}: the trace has ${shown}, but ${modelName} has ${key(expected)}. ${advice}.`;
    throw new InputError('other-constants', message, trace.header.place);
  }
}
