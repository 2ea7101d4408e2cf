// What must hold of a table apart from its definitions: it has the module's declarations and assumptions.
import type { Unit } from '@synod/compiler';
import { expectKind, object, toTerm } from '../code/value.js';
import { literal, refuse, type Term, term } from '../formula/term.js';
import { originOf, valueOf } from '../tla.js';
import { definitionObligations } from './definitions.js';
import { constant, type Obligation, type Subject } from './subject.js';

export function declarationObligations(subject: Subject): readonly Obligation[] {
  const { module, tla, table, header, at, k } = subject;
  const { scope } = subject.typedState;
  // The comparison with TLC lists an operator that only the code has, as it does for a project of an earlier release.
  const listed = [...subject.labels.keys(), 'Init', subject.next];
  const stray = listed.find((name) => !scope.has(name));
  if (stray !== undefined) refuse(`${stray}, which ${module} does not define`, at);
  const names = (
    field: string,
    type: 'constants' | 'variables',
    op: 'set' | 'tuple',
  ): ReturnType<Obligation> => {
    const array = expectKind('array', table.fields.get(field), at);
    const declared = tla.declaredIn(module, type).map((name) => literal(name, header));
    return [term(op, toTerm(array, at).args, array.at), term(op, declared, header)];
  };
  const constants = tla.declaredIn(module, 'constants').map((name) => [name, constant(k, name)] as const);
  const assumed = (unit: Unit): readonly Term[] => {
    if (unit.type !== 'assume') return [];
    return [
      unit.name === undefined
        ? tla.translate(unit.body, scope)
        : valueOf(scope, unit.name, [], originOf(unit)),
    ];
  };
  const extended = [...subject.refinements.keys()].filter((name) => !scope.has(name));
  return [
    () => names('variables', 'variables', 'tuple'),
    () => names('constantNames', 'constants', 'set'),
    () => [toTerm(k, at), toTerm(object(constants), header)],
    () => [term('/\\', subject.assumptions, k.at), term('/\\', tla.unitsOf(module).flatMap(assumed), header)],
    ...extended.flatMap((name) =>
      definitionObligations(subject, identityInstance(name, header().file), name),
    ),
  ];
}

/** A module refines one that it extends without substituting anything. */
function identityInstance(module: string, file: string): Unit {
  const span = { file, line: 1, column: 1, endLine: 1, endColumn: 1, text: '' };
  return {
    type: 'instance',
    name: undefined,
    module,
    parameters: [],
    substitutions: [],
    local: false,
    documentation: '',
    span,
  };
}
