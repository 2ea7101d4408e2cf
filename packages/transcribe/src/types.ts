// The types of values, as unions. A type includes every representation that its values can have at run time, so the code
// may rely on it: `m.bal` is written only for what is always a plain object.

/** A union. It is empty for an expression that is never evaluated. */
export type Type = readonly Member[];

export interface Member {
  readonly kind:
    | 'boolean'
    | 'number'
    | 'string'
    | 'model'
    | 'set'
    | 'sequence'
    | 'tuple'
    | 'function'
    | 'record'
    | 'value';
  /** The text of a string literal, or the constant that a model value comes from. */
  readonly name?: string;
  /** Whether it is one model value, and not any element of a constant. */
  readonly isSingle?: boolean;
  /** The fields of a record, in the order of `parts`. */
  readonly fields?: readonly string[];
  /** The elements; a function's domain and range; or the fields. */
  readonly parts: readonly Type[];
}

export const never: Type = [];
export const anyValue: Type = [{ kind: 'value', parts: [] }];
export const boolean: Type = [{ kind: 'boolean', parts: [] }];
export const number: Type = [{ kind: 'number', parts: [] }];
export const string: Type = [{ kind: 'string', parts: [] }];

export const literal = (name: string): Type => [{ kind: 'string', name, parts: [] }];
export const setOf = (element: Type): Type => [{ kind: 'set', parts: [element] }];
export const sequenceOf = (element: Type): Type => [{ kind: 'sequence', parts: [element] }];
export const functionOf = (domain: Type, range: Type): Type => [{ kind: 'function', parts: [domain, range] }];
export const tupleOf = (parts: readonly Type[]): Type =>
  parts.length === 0 ? sequenceOf(never) : [{ kind: 'tuple', parts }];
export const recordOf = (fields: readonly string[], parts: readonly Type[]): Type => [
  { kind: 'record', fields, parts },
];

export const isScalar = ({ kind }: Member): boolean =>
  ['boolean', 'number', 'string', 'model'].includes(kind);
export const isMapping = ({ kind }: Member): boolean =>
  ['sequence', 'tuple', 'function', 'record'].includes(kind);
export const isOnly = (type: Type, ...kinds: readonly Member['kind'][]): boolean =>
  type.length > 0 && type.every(({ kind }) => kinds.includes(kind));
export const isAnyValue = (type: Type): boolean => type[0]?.kind === 'value';
export const fieldOf = ({ fields, parts }: Member, name: string): Type | undefined =>
  parts[fields?.indexOf(name) ?? -1];

const shapes = new WeakMap<Member, string>();

/** A union has one member for each of these. */
const shapeOf = (member: Member): string =>
  shapes.getOrInsertComputed(member, ({ kind, name, fields, parts }) =>
    JSON.stringify([kind, name, fields?.toSorted(), parts.length]),
  );

/** The parts of `other`, which has the same shape, in the order of those of `member`. */
const alignedParts = ({ fields }: Member, other: Member): readonly Type[] =>
  fields?.map((name) => fieldOf(other, name) as Type) ?? other.parts;

const keys = new WeakMap<Type, string>();

/** Equal types have equal keys. */
export function keyOf(type: Type): string {
  const memberKey = (member: Member): string =>
    shapeOf(member) +
    (member.fields?.toSorted().map((name) => fieldOf(member, name) as Type) ?? member.parts)
      .map(keyOf)
      .join();
  return keys.getOrInsertComputed(type, () => `(${type.map(memberKey).toSorted().join('|')})`);
}

export function join(...types: readonly Type[]): Type {
  const all = types.flat();
  if (all.some(({ kind }) => kind === 'value')) return anyValue;
  const hasString = all.some(({ kind, name }) => kind === 'string' && name === undefined);
  const hasSequence = all.some(({ kind }) => kind === 'sequence');
  const members = all
    .filter(({ kind, name }) => !(hasString && kind === 'string' && name !== undefined))
    .flatMap((member) =>
      hasSequence && member.kind === 'tuple' ? sequenceOf(join(...member.parts)) : member,
    );
  return Array.from(Map.groupBy(members, shapeOf).values(), ([first, ...others]) => {
    const member = first as Member;
    const aligned = others.map((other) => alignedParts(member, other));
    const joined = (part: Type, index: number): Type =>
      join(part, ...aligned.map((parts) => parts[index] as Type));
    return others.length === 0 ? member : { ...member, parts: member.parts.map(joined) };
  });
}

function cut(type: Type, depth: number): Type {
  if (type.every(({ parts }) => parts.length === 0)) return type;
  if (depth === 0) return anyValue;
  return type.map((member) => ({ ...member, parts: member.parts.map((part) => cut(part, depth - 1)) }));
}

/** Values may nest without end, as trees do, so a type gives up below some depth. Messages that hold messages are wide too. */
export function truncate(type: Type, depth = 6): Type {
  const result = cut(type, depth);
  return depth > 2 && keyOf(result).length > 10_000 ? truncate(result, depth - 1) : result;
}

/** Whether TypeScript can assign the one to the other. It does not tell model values apart. */
export function isSubtype(type: Type, of: Type): boolean {
  const fits = (member: Member, other: Member): boolean => {
    if (member.kind === 'tuple' && other.kind === 'sequence')
      return isSubtype(join(...member.parts), other.parts[0] as Type);
    if (
      member.kind === other.kind &&
      (member.kind === 'model' || (isScalar(other) && other.name === undefined))
    )
      return true;
    if (shapeOf(member) !== shapeOf(other)) return false;
    return alignedParts(member, other).every((part, index) => isSubtype(member.parts[index] as Type, part));
  };
  return isAnyValue(of) || type.every((member) => of.some((other) => fits(member, other)));
}

/** The part of a type whose values may equal one of `bound`. It keeps their representation. */
export function restrict(type: Type, bound: Type): Type {
  if (isAnyValue(type) || isAnyValue(bound)) return type;
  const within = (part: Type, other: Type): Type => (other.length === 0 ? part : restrict(part, other));
  return type.flatMap((member): Type => {
    const same = bound.find((other) => shapeOf(other) === shapeOf(member));
    if (same !== undefined) {
      const parts = alignedParts(member, same).map((other, index) =>
        within(member.parts[index] as Type, other),
      );
      const isEmpty = parts.some(
        (part, index) => part.length < Math.min(1, member.parts[index]?.length ?? 0),
      );
      // The empty set, sequence or function is left in any case.
      return isEmpty && ['record', 'tuple'].includes(member.kind) ? never : [{ ...member, parts }];
    }
    return bound.some((other) => mayEqual(member, other)) ? [member] : never;
  });
}

/** For members of different shapes. */
function mayEqual(member: Member, other: Member): boolean {
  if (member.kind !== other.kind)
    return (
      isMapping(member) &&
      isMapping(other) &&
      (member.kind === 'function' ||
        other.kind === 'function' ||
        (member.fields ?? other.fields) === undefined)
    );
  if (member.kind === 'model') return !(member.isSingle === true && other.isSingle === true);
  return member.kind === 'string' && (member.name === undefined || other.name === undefined);
}

const partOf = (type: Type, part: (member: Member) => Type): Type =>
  isAnyValue(type) ? anyValue : join(...type.map(part));

export const elementOf = (type: Type): Type =>
  partOf(type, ({ kind, parts }) => (kind === 'set' ? (parts[0] as Type) : never));

export const rangeOf = (type: Type): Type =>
  partOf(type, (member) =>
    isMapping(member) ? join(...member.parts.slice(member.kind === 'function' ? 1 : 0)) : never,
  );

export const domainOf = (type: Type): Type =>
  partOf(type, (member) => {
    if (member.kind === 'function') return member.parts[0] as Type;
    if (member.kind === 'record') return string;
    return isMapping(member) && member.parts.some(({ length }) => length > 0) ? number : never;
  });
