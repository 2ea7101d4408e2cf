import { className, hasHiddenState, isPlainObject, tagOf } from './objects.js';

/** Which values have the same key. */
export interface KeyRules {
  /** Whether instances of different classes differ, even if their contents are equal. */
  readonly byClass: boolean;
  /** Identifies the class of an instance. By default, its name does. */
  readonly className?: (value: object) => string;
  /** Whether the insertion order of a Map or Set matters. */
  readonly byOrder: boolean;
  /** Selects further instances for `opaque`, although their contents seem readable. */
  readonly isOpaque?: (value: object) => boolean;
  /** The key of a function, or of an object whose contents cannot be read. It may throw. */
  readonly opaque: (value: object) => string;
}

/**
 * A text that identifies a value by its contents. For plain data it is JSON with sorted properties. Unlike
 * `JSON.stringify`, it also distinguishes Maps, Sets and other objects that have no enumerable properties.
 */
export function contentKey(value: unknown, rules: KeyRules): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'function') return rules.opaque(value);
  if (value === undefined || value === null) return 'null';
  if (typeof value !== 'object') return (value as number | bigint | boolean | symbol).toString();
  if (Array.isArray(value)) return `[${value.map((element) => contentKey(element, rules)).join(',')}]`;
  if (isPlainObject(value)) return fieldsKey(value, rules);
  if (rules.isOpaque?.(value) === true) return rules.opaque(value);
  const tag = tagOf(value);
  const name = rules.byClass ? (rules.className ?? className)(value) : tag;
  // A Buffer and a Uint8Array with the same bytes are equal.
  if (!hasHiddenState(value))
    return (rules.byClass && tag === 'Object' ? name : '') + fieldsKey(value, rules);
  const contents = hiddenContents(value, tag, rules);
  if (contents === undefined) return rules.opaque(value);
  return `${name}(${contents})${Object.keys(value).length === 0 ? '' : fieldsKey(value, rules)}`;
}

function fieldsKey(value: object, rules: KeyRules): string {
  let text = '';
  for (const name of Object.keys(value).sort()) {
    const field = (value as Readonly<Record<string, unknown>>)[name];
    if (field !== undefined)
      text += `${text === '' ? '' : ','}${JSON.stringify(name)}:${contentKey(field, rules)}`;
  }
  return `{${text}}`;
}

function hiddenContents(value: object, tag: string, rules: KeyRules): string | undefined {
  switch (tag) {
    case 'Map':
    case 'Set': {
      const items = Array.from(value as Iterable<unknown>, (item) => contentKey(item, rules));
      return (rules.byOrder ? items : items.sort()).join(',');
    }
    case 'Date':
    case 'URL':
      return JSON.stringify(value);
    case 'Error':
    case 'RegExp':
      return JSON.stringify((value as Error | RegExp).toString());
    case 'ArrayBuffer':
      return new Uint8Array(value as ArrayBuffer).join(',');
    default:
      return undefined;
  }
}
