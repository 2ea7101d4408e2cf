// A model value is a registered symbol, and so is a program's brand. Only the call that made it tells them apart.

/** On the global object, because each of Synod's entry points may have its own copy of this module. */
const names = ((globalThis as Record<symbol, Set<string> | undefined>)[Symbol.for('synod.modelValues')] ??=
  new Set<string>());

export function declareModelValue(name: string): void {
  names.add(name);
}

/** Whether a program or a loaded model has created the model value with this name. */
export function isDeclaredModelValue(name: string): boolean {
  return names.has(name);
}
