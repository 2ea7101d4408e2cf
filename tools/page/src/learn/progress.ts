/** The learner's work on one exercise. */
export interface Work {
  readonly text: string;
  readonly hasPassed: boolean;
}

/** Keeps the work until the page closes, if the browser refuses to store it. */
const unsaved = new Map<string, string>();

const keyOf = (exercise: string): string => `synod-learn/${exercise}`;

export function loadWork(exercise: string): Work | undefined {
  try {
    const stored = unsaved.get(exercise) ?? localStorage.getItem(keyOf(exercise)) ?? '{}';
    const { text, hasPassed } = JSON.parse(stored) as Partial<Work>;
    return typeof text === 'string' ? { text, hasPassed: hasPassed === true } : undefined;
  } catch {
    return undefined;
  }
}

/** The text of each answer, by the name of its exercise. */
export function storedAnswers(): { readonly [exercise: string]: string } {
  const names = [...unsaved.keys()];
  try {
    names.push(...Object.keys(localStorage).map((key) => key.replace(keyOf(''), '')));
  } catch {
    // The browser refuses storage, so all work is in `unsaved`.
  }
  return Object.fromEntries(
    names.flatMap((name) => [loadWork(name) ?? []].flat().map(({ text }) => [name, text])),
  );
}

/** Stores an answer. If it has changed, it loses its tick, and so do the exercises that run it. */
export function saveAnswer(exercise: string, text: string, dependents: readonly string[]): void {
  if (loadWork(exercise)?.text === text) return;
  saveWork(exercise, { text, hasPassed: false });
  for (const name of dependents) {
    const work = loadWork(name);
    if (work?.hasPassed === true) saveWork(name, { ...work, hasPassed: false });
  }
}

export function saveWork(exercise: string, work: Work): void {
  try {
    localStorage.setItem(keyOf(exercise), JSON.stringify(work));
    unsaved.delete(exercise);
  } catch {
    unsaved.set(exercise, JSON.stringify(work));
  }
}
