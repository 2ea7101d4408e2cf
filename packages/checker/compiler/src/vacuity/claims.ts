// Finds the invariants that theorems claim for a model's specification.
import type { Config } from '@synod/tla';
import { oneLine } from '../explain/one-line.js';
import { contains } from '../ir/analysis.js';
import { builtin, constant, type Formula } from '../ir/formula.js';
import type { Lowered, Named } from '../ir/model.js';
import { type Lowering, moduleEnvironment } from '../lower/environment.js';
import { lowerDefinition, lowerExpression } from '../lower/expression.js';
import { isRigid, splitProperty } from '../lower/specification.js';
import { type Expression, type Span, type Statement, subexpressions } from '../parse/syntax.js';
import { rejectClashes } from '../resolve/clashes.js';
import { link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import { callOf, type DefinitionEntity, type Scope } from '../resolve/scope.js';
import { ifSupported } from './left-out.js';

/** A conjunct of the P in `THEOREM Spec => []P`. The conjuncts of one definition share its name. */
export interface Claim extends Named {
  readonly theorem: Span;
  /** Why the model cannot check it. */
  readonly obstacle?: string | undefined;
}

/** The claims that no invariant of the cfg file has as a conjunct. */
export function claimedInvariants(lowered: Lowered, modules: Modules, config: Config): readonly Claim[] {
  const { name: root, lowering, invariants, properties, nextAction } = lowered;
  const owners = [...lowering.names.keys()].flatMap((entity) =>
    entity.type === 'definition' ? entity.scope : [],
  );
  // A module may have theorems, but no definitions.
  const contexts = [...new Set(owners.map(({ context }) => context))];
  const scopes = [
    ...new Set([...owners, ...contexts.flatMap((context) => [...context.scopes.values()])]),
  ].filter(({ module, context }) => module.isBuiltIn !== true && context.formals.length === 0);
  const theorems = scopes.flatMap((scope) =>
    scope.statements.filter(({ type }) => type === 'theorem').map((theorem) => ({ scope, theorem })),
  );
  const start = scopes
    .filter(({ context }) => context.path === '')
    .map(({ names }) => names.get(config.specification ?? config.init ?? ''))
    .find(Boolean);
  if (nextAction === undefined || start?.type !== 'definition' || theorems.length === 0) return [];
  const conjuncts = (formula: Formula): readonly Formula[] => conjunctsOf(formula, lowering);
  const given = new Set([lowerDefinition(start, lowering).body, nextAction].flatMap(conjuncts));
  const checked = [...invariants.map(({ body }) => body), ...properties.flatMap(({ always }) => always)];
  const known = new Set(checked.flatMap(conjuncts));
  const replacedIn = replacements(modules, root, config);
  const behaviour = new Set([start, start.scope.names.get(nextAction.span.text)]);
  return theorems.flatMap(({ scope, theorem }) => {
    const statement = asFormula(theorem);
    const claims = ifSupported(() =>
      claimsOf(lowerParts(statement, scope, lowering), theorem.span, given, lowering),
    );
    if (claims.length > 0) rejectClashes(scope, statement, true, behaviour);
    return claims.flatMap(({ original, ...claim }) => {
      if (known.has(original)) return [];
      const obstacle = replacedIn(theorem) ?? claim.obstacle;
      if (obstacle === undefined && claim.body === original) known.add(original);
      return { ...claim, obstacle };
    });
  });
}

/** Reads `ASSUME NEW k \in S, P PROVE Q` as `\A k \in S : P => Q`. With an unbounded NEW, the theorem stays opaque. */
function asFormula({ body: whole, sequent, span }: Statement): Expression {
  return (sequent?.assumptions ?? []).reduceRight<Expression>((body, assumption) => {
    if (assumption.type !== 'new') return callOf('=>', [assumption, body], span);
    const { name, set } = assumption;
    return set ? { type: 'all', bounds: [{ names: [name], tuple: false, set, span }], body, span } : whole;
  }, sequent?.goal ?? whole);
}

function conjunctsOf(formula: Formula, lowering: Lowering): readonly Formula[] {
  if (formula.op === 'and') return formula.items.flatMap((item) => conjunctsOf(item, lowering));
  const isName = formula.op === 'call' && formula.arguments.length === 0;
  return isName && !lowering.facts.isRecursive(formula.definition)
    ? conjunctsOf(formula.definition.body, lowering)
    : [formula];
}

/** An unsupported conjunct becomes one that fails to evaluate, so that it does not hide the others. */
function lowerParts(
  expression: Expression,
  scope: Scope,
  lowering: Lowering,
  callers: readonly object[] = [],
): Formula {
  const { span } = expression;
  const [whole] = ifSupported(() => [lowerExpression(expression, moduleEnvironment(lowering, scope))]);
  if (whole !== undefined) return whole;
  const parts = (): Formula[] =>
    subexpressions(expression).map((part) => lowerParts(part, scope, lowering, callers));
  const name = expression.type === 'apply' && expression.path.length === 0 ? expression.name : '';
  const entity = scope.names.get(name);
  if (expression.type === 'conjunction') return { op: 'and', items: parts(), span };
  if (name === '=>') return builtin(name, parts(), span);
  if (name === '[]') return { op: 'always', of: parts()[0] as Formula, span };
  return entity?.type === 'definition' &&
    entity.definition.parameters.length === 0 &&
    !callers.includes(entity)
    ? lowerParts(entity.definition.body, entity.scope, lowering, [...callers, entity])
    : builtin('fail', [constant('it has an unsupported construct', span)], span);
}

/** @param given the conjuncts of the model's specification and next-state relation */
function claimsOf(
  statement: Formula,
  theorem: Span,
  given: ReadonlySet<Formula>,
  lowering: Lowering,
): readonly (Claim & { readonly original: Formula })[] {
  const { facts } = lowering;
  const conjuncts = (formula: Formula): readonly Formula[] => conjunctsOf(formula, lowering);
  const isStep = (part: Formula): boolean => {
    const [action, unchanged] = part.op === 'always' && part.of.op === 'or' ? part.of.items : [];
    return unchanged?.op === 'unchanged' && conjuncts(action as Formula).every((item) => given.has(item));
  };
  const isFairness = (part: Formula): boolean =>
    facts.isTemporal(part) && !contains(part, ({ op }) => op === 'always' || op === 'eventually');
  const visit = (goal: Formula, assumed: readonly Formula[]): ReturnType<typeof claimsOf> => {
    if (goal.op === 'builtin' && goal.name === '=>') {
      const [left, right] = goal.arguments as [Formula, Formula];
      return conjuncts(right).flatMap((part) => visit(part, [...assumed, ...conjuncts(left)]));
    }
    if (
      goal.op === 'forall' &&
      goal.bounds.every(({ set }) => isRigid(set, lowering)) &&
      !assumed.some(isStep)
    )
      return conjuncts(goal.body)
        .flatMap((part) => visit(part, assumed))
        .map((claim) => ({ ...claim, body: { ...goal, body: claim.body } }));
    const others = assumed.filter((part) => !isStep(part) && !isFairness(part));
    const premises = others.filter((part) => !given.has(part));
    if (!assumed.some(isStep) || !premises.every((part) => isRigid(part, lowering))) return [];
    // Unlike fairness, a conjunct such as `<>Done` can exclude a state that the steps reach.
    const liveness = others.find((part) => facts.isTemporal(part));
    const obstacle = liveness && `\`${liveness.span.text}\` may exclude states that the model has`;
    return splitProperty({ name: 'THEOREM', body: goal }, lowering)
      .always.flatMap((part) => (part.op === 'and' ? part.items : part))
      .flatMap((part) =>
        conjuncts(part).map((original) => {
          const { span } = original;
          const claim = premises.reduceRight(
            (inner, premise) => builtin('=>', [premise, inner], span),
            original,
          );
          const isName = part.op === 'call' && part.arguments.length === 0;
          const name = isName ? part.definition.name : oneLine(part.span.text);
          return { name, body: claim, original, span, theorem, obstacle };
        }),
      );
  };
  return conjuncts(statement).flatMap((part) => visit(part, []));
}

/** A theorem need not hold if the cfg file replaces a definition that it may depend on. */
function replacements(
  modules: Modules,
  root: string,
  config: Config,
): (theorem: Statement) => string | undefined {
  const { names } = link(modules, root).scope;
  const replaced = [
    ...config.substitutions.map((substitution) => substitution.constant),
    ...Object.keys(config.constants),
  ];
  const definitions = replaced.filter((name) => {
    const { type, definition } = (names.get(name) ?? {}) as Partial<DefinitionEntity>;
    // A model value, as in `None = None`, stands for an unbounded CHOOSE.
    const isUnbounded = definition?.body.type === 'choose' && definition.body.bound === undefined;
    return (type as string) !== 'constant' && !(isUnbounded && typeof config.constants[name] === 'symbol');
  });
  const units = [...modules.values()].flatMap((module) => module.units);
  const byName = Map.groupBy(units, (unit) => ('name' in unit ? unit.name : undefined));
  const substitutions = units.filter(({ type }) => type === 'instance');
  return (theorem) => {
    const used = new Set<string | undefined>();
    const parts = new Set<object>([theorem, ...substitutions]);
    for (const part of parts)
      for (const inner of subexpressions(part)) {
        parts.add(inner);
        if (inner.type !== 'apply') continue;
        used.add(inner.name);
        for (const unit of byName.get(inner.name) ?? []) parts.add(unit);
      }
    const name = definitions.find((path) => used.has(path.split('!').at(-1)));
    return name && `the cfg file replaces ${name}`;
  };
}
