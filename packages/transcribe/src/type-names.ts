// Writes types, and names the ones that the module has names for.
import { capitalized, freeName, propertyName, quoted, reservedTypes } from './names.js';
import { keyOf, type Member, type Type } from './types.js';

/** A longer record gets a name. */
const maxInlineLength = 40;

const deservesName = (type: Type): boolean =>
  type.length > 1 || type.some(({ kind }) => kind === 'record' || kind === 'tuple');

const isTag = ([only, another]: Type): boolean =>
  another === undefined && (only?.kind === 'string' ? only.name !== undefined : only?.isSingle === true);

export class TypeNames {
  readonly #candidates: readonly (readonly [string, Type])[];
  readonly #taken = new Set(reservedTypes);
  readonly #names = new Map<string, string>();
  readonly #declarations: string[] = [];

  /** @param sets the definitions of the module that are constant sets, with the types of their elements */
  constructor(sets: readonly (readonly [name: string, element: Type])[], taken: readonly string[]) {
    this.#candidates = sets.filter(([, type]) => deservesName(type));
    for (const name of taken) this.#taken.add(name);
  }

  /** The aliases that have been used, each after those that it uses. */
  get declarations(): readonly string[] {
    return this.#declarations;
  }

  of(type: Type): string {
    return this.#alternatives(type).join(' | ') || 'never';
  }

  #alternatives(type: Type, below = Infinity): readonly string[] {
    const keys = new Set(type.map((member) => keyOf([member])));
    const [named] = this.#candidates
      .filter(([, { length }]) => length < below)
      .filter(([, members]) => members.every((member) => keys.has(keyOf([member]))))
      .toSorted(([, a], [, b]) => b.length - a.length);
    if (named === undefined) return [...new Set(type.map((member) => this.#member(member)))];
    const [name, members] = named;
    const covered = new Set(members.map((member) => keyOf([member])));
    const text = (): string =>
      members.length === 1
        ? this.#structure(members[0] as Member)
        : this.#alternatives(members, members.length).join(' | ');
    return [
      this.#declare(keyOf(members), name, text),
      ...this.#alternatives(type.filter((member) => !covered.has(keyOf([member])))),
    ];
  }

  #declare(key: string, wanted: string, text: () => string): string {
    return this.#names.getOrInsertComputed(key, () => {
      const name = freeName(wanted, (other) => this.#taken.has(other));
      this.#taken.add(name);
      this.#declarations.push(`export type ${name} = ${text()};`);
      return name;
    });
  }

  #member(member: Member): string {
    const { kind, name, fields = [], parts } = member;
    const key = keyOf([member]);
    if (kind === 'model' && name !== undefined) return this.#declare(key, name, () => 'ModelValue');
    const text = this.#structure(member);
    if (kind !== 'record' || text.length <= maxInlineLength) return text;
    const [owner = ''] =
      this.#candidates.find(([, members]) => members.some((other) => keyOf([other]) === key)) ?? [];
    const tag = parts.find(isTag)?.[0]?.name;
    const description = capitalized(tag ?? fields.slice(0, 2).join(' '));
    return this.#declare(
      key,
      owner === '' ? `${description}Record`.replace(/^(\d.*)Record$/, 'Record$1') : owner + description,
      () => text,
    );
  }

  #structure({ kind, name, fields = [], parts }: Member): string {
    const texts = parts.map((part) => this.of(part));
    const [first = ''] = texts;
    switch (kind) {
      case 'string':
        return name === undefined ? kind : quoted(name);
      case 'model':
        return 'ModelValue';
      case 'value':
        return 'TlaValue';
      case 'set':
        return `TlaSet<${first}>`;
      case 'function':
        return `TlaFunction<${texts.join(', ')}>`;
      case 'sequence':
        return `readonly ${/^\w+$/.test(first) ? first : `(${first})`}[]`;
      case 'tuple':
        return `readonly [${texts.join(', ')}]`;
      case 'record':
        return objectType(fields.map((field, index) => [field, texts[index] as string]));
      default:
        return kind;
    }
  }
}

/** @param isBlock whether each field gets a line in any case */
export function objectType(
  fields: readonly (readonly [name: string, type: string])[],
  isBlock = false,
): string {
  const entries = fields.map(([name, type]) => `readonly ${propertyName(name)}: ${type}`);
  const line = `{ ${entries.join('; ')} }`;
  if (entries.length === 0) return '{ readonly [name: string]: never }';
  return line.length <= 80 && !isBlock ? line : `{\n${entries.map((entry) => `${entry};\n`).join('')}}`;
}
