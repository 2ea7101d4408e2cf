import type { StateGraph } from '@synod/spec';
import type { ActionSignature, Model, StateSpace } from '@synod/state-space/internal';
import { type Json, type TlaValue, toJson } from '@synod/tla';
import { reducerTypes } from './reducer-types.js';
import { addValue, emptyShape, shapeType } from './state-types.js';
import { literal, primitiveType, propertyName } from './type-text.js';

/** The package from which generated code imports the Json type. */
const packageName = '@synod/conformance';

const emptyObjectType = 'Readonly<Record<string, never>>';

/**
 * Generates a TypeScript interface for a model's actions, parameters and variables, to use as the type argument of
 * `Adapter` and `openSpecification`. The types are inferred from the values in the model's graph. A few distinct values
 * become a union of literals. The types `NAMEState` and `NAMEEvent` follow, for a reducer that `assertEquivalent` checks.
 *
 * @param name the interface's name
 * @returns the text of a TypeScript file
 */
export function generateTypes(model: Pick<Model, 'space' | 'graph'>, name: string): string {
  const { space } = model;
  const graph = model.graph();
  // Omit actions that label no transition, such as Next when the transitions are labelled with its disjuncts.
  const usedActions = new Set(graph.labels.map(({ action }) => action));
  const actions = [...space.actions]
    .filter(([action]) => usedActions.has(action))
    .map(([action, signature]) => {
      return `    readonly ${propertyName(action)}: ${parametersType(graph, action, signature)};\n`;
    });
  const variables = space.variables.map(literal).join(' | ') || 'never';
  const body = `export interface ${name} {\n  readonly actions: {\n${actions.join('')}  };\n  readonly variables: ${variables};\n  readonly state: {\n${stateFields(space, graph.size)}  };\n}\n`;
  const json = actions.some((action) => /: Json\b/.test(action))
    ? `import type { Json } from '${packageName}';\n\n`
    : '';
  return `${json}${body}\n${reducerTypes(space, graph, name)}`;
}

function parametersType(graph: StateGraph, action: string, { formals, arity }: ActionSignature): string {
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
  return values.length === 0 || values.some((value) => typeof value === 'object')
    ? 'Json'
    : primitiveType(values);
}

/** Infers the type of each variable from its values in all states. */
function stateFields(space: StateSpace, states: number): string {
  // States share most of their values, so each object is visited only once.
  const columns = space.variables.map((name) => ({ name, shape: emptyShape(), seen: new WeakSet() }));
  for (let state = 0; state < states; state++) {
    const values = space.values(state);
    for (const [i, { shape, seen }] of columns.entries()) {
      const value = values[i] as TlaValue;
      if (typeof value === 'object') {
        if (seen.has(value)) continue;
        seen.add(value);
      }
      addValue(shape, toJson(value));
    }
  }
  return columns
    .map(({ name, shape }) => `    readonly ${propertyName(name)}: ${shapeType([shape])};\n`)
    .join('');
}
