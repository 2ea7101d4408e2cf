// Finds what a module defines or claims, but its model does not use.
import { InputError } from '@synod/tla';
import { definitionsIn, reachable } from '../ir/analysis.js';
import type { Definition } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { enclosingLabels, type Plan } from '../ir/plan.js';
import { labelsIn, subplans } from '../ir/traverse.js';
import type { Lowering } from '../lower/environment.js';
import { lowerDefinition } from '../lower/expression.js';
import { type Expression, subexpressions } from '../parse/syntax.js';
import { buildPlan } from '../plan/planner.js';
import { type DefinitionEntity, isBefore } from '../resolve/scope.js';

/** The definitions of the root module, and of the user's modules that it extends. */
function ownDefinitions({ names }: Lowering): readonly DefinitionEntity[] {
  return [...names.keys()].filter(
    (entity): entity is DefinitionEntity =>
      entity.type === 'definition' &&
      entity.scope.context.path === '' &&
      entity.scope.module.isBuiltIn !== true,
  );
}

/** What the model does not use may be unsupported, and that is no error. */
export function ifSupported<Item>(find: () => readonly Item[]): readonly Item[] {
  try {
    return find();
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}

function assignedIn(plan: Plan): readonly number[] {
  return [...(plan.step === 'assign' ? [plan.variable] : []), ...subplans(plan).flatMap(assignedIn)];
}

/**
 * The actions that are defined before Next and assign every variable, but that no definition or theorem mentions. One
 * that calls another whole action is taken to be the Next of another model.
 */
export function unusedActions(
  { next, lowering, variables }: Lowered,
  used: Iterable<string>,
): readonly Definition[] {
  if (next === undefined) return [];
  const labels = labelsIn(next).flatMap((label) =>
    enclosingLabels(label).filter(({ isHelper }) => isHelper !== true),
  );
  // If Next does not consist of named actions, the others are its alternatives.
  if (new Set(labels.map(({ action }) => action)).size < 2) return [];
  const uses = [next.span, ...labels.flatMap(({ span }) => span ?? [])];
  const entities = ownDefinitions(lowering);
  const mentioned = new Set(used);
  const note = (expression: Expression): void => {
    if (expression.type === 'apply') mentioned.add(expression.name);
    // Fairness does not add an action to Next.
    if (expression.type !== 'opaque' || expression.fairness === undefined)
      subexpressions(expression).forEach(note);
  };
  for (const { module } of new Set(entities.map(({ scope }) => scope)))
    for (const unit of module.units) {
      subexpressions(unit).forEach(note);
      // A named theorem is a definition too.
      if (unit.type === 'theorem' && unit.name !== undefined) mentioned.add(unit.name);
    }
  const unusedAction = (entity: DefinitionEntity): readonly Definition[] => {
    const definition = lowerDefinition(entity, lowering);
    const { body, name } = definition;
    if (lowering.facts.isTemporal(body) || lowering.facts.reads(body).next.size < variables.length) return [];
    const calls = [...reachable(definitionsIn(body))];
    if (calls.some(({ action }) => labels.some((label) => label.action === action))) return [];
    const assigned = new Set(assignedIn(buildPlan(body, { lowering, variables }, name)));
    return body.op !== 'unchanged' && assigned.size === variables.length ? [definition] : [];
  };
  return entities
    .filter(
      ({ definition: { name, span } }) =>
        !mentioned.has(name) && uses.some((use) => use.file === span.file && isBefore(span, use)),
    )
    .flatMap((entity) => ifSupported(() => unusedAction(entity)));
}
