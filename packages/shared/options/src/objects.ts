// Classifies a caller's objects. `instanceof` would fail for those from another realm, such as Jest's sandbox.

/** Such as `Map` or `Date`, also for a subclass. `Object` for an instance of an ordinary class. */
export function tagOf(value: object): string {
  return Object.prototype.toString.call(value).slice(8, -1);
}

export function className(value: object): string {
  const prototype = Object.getPrototypeOf(value) as {
    readonly constructor?: { readonly name?: string };
  } | null;
  const name = prototype?.constructor?.name ?? '';
  return name === '' ? tagOf(value) : name;
}

export function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Whether an object can have contents that `Object.entries` omits, as a Map, a Date or a private field does. */
export function hasHiddenState(value: object): boolean {
  if (isPlainObject(value) || Array.isArray(value)) return false;
  if (tagOf(value) !== 'Object') return !(ArrayBuffer.isView(value) && 'length' in value);
  const names = Object.keys(value);
  return (
    Object.getOwnPropertyNames(value).length > names.length ||
    Object.getOwnPropertySymbols(value).some((symbol) => !markers.has(symbol)) ||
    hidesState(Object.getPrototypeOf(value) as object)
  );
}

/** Symbol properties that are not state. Immer requires this one of every class that it copies. */
const markers: ReadonlySet<symbol> = new Set([Symbol.for('immer-draftable')]);

/** Reflection cannot see a private field, but the source of its class shows it. */
const privateFields: readonly RegExp[] = [
  /(?<!\.|static\s+)#[\p{ID_Start}_$][\p{ID_Continue}$]*[ \t]*[;=}/\r\n]/u,
  // A WeakMap, written by hand or by TypeScript.
  /\.set\(this\s*,/,
  // The helpers of esbuild, Babel and SWC.
  /(?:__privateAdd|private_?field\w*)\)?\(this\b/i,
];

const prototypes = new WeakMap<object, boolean>();

/** Whether the instances of a prototype have private fields, or inherit data. */
export function hidesState(prototype: object): boolean {
  const parent = Object.getPrototypeOf(prototype) as object | null;
  if (parent === null) return false;
  let hides = prototypes.get(prototype);
  if (hides === undefined) {
    // `Object.create(defaults)` inherits its contents, and has no class.
    const isClass = Object.hasOwn(prototype, 'constructor');
    hides = isClass
      ? privateFields.some((field) => field.test(Function.prototype.toString.call(prototype.constructor)))
      : Object.values(prototype).some((inherited) => typeof inherited !== 'function');
    hides ||= hidesState(parent);
    prototypes.set(prototype, hides);
  }
  return hides;
}

/** The properties of an instance that its class computes, and that `Object.entries` therefore omits. */
export function gettersOf(value: object): readonly string[] {
  if (isPlainObject(value) || tagOf(value) !== 'Object') return [];
  const prototype = Object.getPrototypeOf(value) as object;
  const own = Object.entries(Object.getOwnPropertyDescriptors(prototype)).filter(
    ([name, property]) => 'get' in property && name !== 'toJSON',
  );
  return [...own.map(([name]) => name), ...gettersOf(prototype)];
}
