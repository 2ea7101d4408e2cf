/** What this tab has stored under a name. It survives a reload, unless the browser refuses storage. */
export function readStored<Value>(name: string, initial: Value): Value {
  try {
    return (JSON.parse(sessionStorage.getItem(`synod-${name}`) ?? 'null') as Value | null) ?? initial;
  } catch {
    return initial;
  }
}

export function writeStored(name: string, value: unknown): void {
  try {
    sessionStorage.setItem(`synod-${name}`, JSON.stringify(value));
  } catch {
    // The page's own state still has it.
  }
}
