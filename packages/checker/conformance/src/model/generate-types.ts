import type { StateGraph } from '@synod/spec';
import { type Json, toJson } from '@synod/tla';
import type { ActionVocabulary } from '../trace/space/state-space.js';
import type { Model } from './model.js';

/** The package from which generated code imports the Json type. */
const packageName = '@synod/conformance';

/** A parameter with more distinct values than this gets primitive types instead of literals. */
const maxLiterals = 20;

const emptyObjectType = 'Readonly<Record<string, never>>';

/**
 * Generates a TypeScript interface for a model's actions, parameters and variables, to use as the type argument of
 * `openSpecification`. A parameter with few values in the graph gets a union of literal types.
 *
 * @param name the interface's name
 * @returns the text of a TypeScript file
 */
export function generateTypes(model: Pick<Model, 'space' | 'graph'>, name: string): string {
  const { space } = model;
  const graph = model.graph();
  // A module's Next is an action too, but it labels no transition if its disjuncts do.
  const taken = new Set(graph.labels.map(({ action }) => action));
  const actions = [...space.actions]
    .filter(([action]) => taken.has(action))
    .map(([action, vocabulary]) => {
      return `    readonly ${propertyName(action)}: ${parametersType(graph, action, vocabulary)};\n`;
    });
  const variables = space.variables.map(literal).join(' | ') || 'never';
  const body = `export interface ${name} {\n  readonly actions: {\n${actions.join('')}  };\n  readonly variables: ${variables};\n}\n`;
  const json = /\bJson\b/.test(body) ? `import type { Json } from '${packageName}';\n\n` : '';
  return `${json}${body}`;
}

function parametersType(graph: StateGraph, action: string, { formals, arity }: ActionVocabulary): string {
  if (formals === undefined) return arity === 0 ? emptyObjectType : '{ readonly [parameter: string]: Json }';
  if (formals.length === 0) return emptyObjectType;
  const labels = graph.labels.filter((label) => label.action === action);
  const fields = formals.map((formal, i) => {
    const values = labels.flatMap(({ parameters }) => {
      const value = parameters[i];
      return value === undefined ? [] : [toJson(value)];
    });
    return `readonly ${propertyName(formal)}: ${typeOf(values)}`;
  });
  return `{ ${fields.join('; ')} }`;
}

function typeOf(values: readonly Json[]): string {
  const types = new Set(values.map((value) => typeof value));
  if (types.size === 0 || [...types].some((type) => type === 'object')) return 'Json';
  const literals = new Set(
    values.map((value) => (typeof value === 'string' ? literal(value) : JSON.stringify(value))),
  );
  return [...(literals.size <= maxLiterals ? literals : types)].toSorted(compareLiterals).join(' | ');
}

/** Sorts numbers numerically, and everything else lexicographically. */
function compareLiterals(left: string, right: string): number {
  const difference = Number(left) - Number(right);
  return Number.isNaN(difference) ? (left < right ? -1 : 1) : difference;
}

function propertyName(name: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(name) ? name : literal(name);
}

function literal(text: string): string {
  return `'${JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}
