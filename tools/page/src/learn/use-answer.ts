import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { loadWork, saveAnswer } from './progress.js';

/** A new object for each change, so that an answer that is typed again is graded again. */
export interface Answer {
  readonly text: string;
}

interface AnswerControls {
  readonly answer: Answer | undefined;
  /** Grows when the text changes outside the editor, which must then be replaced. */
  readonly version: number;
  /** Stores what is being typed, without having it graded. */
  readonly save: (text: string) => void;
  readonly change: (text: string) => void;
  readonly replace: (text: string) => void;
}

/** The stored answer to an exercise. It follows the other tabs, so that none overwrites another with an old text. */
export function useAnswer(
  name: string,
  dependents: readonly string[],
  onOtherTab: () => void,
): AnswerControls {
  const [answer, setAnswer] = useState<Answer | undefined>(() => loadWork(name));
  const [version, setVersion] = useState(0);
  const typed = useRef(answer?.text);
  const save = (text: string): void => {
    typed.current = text;
    saveAnswer(name, text, dependents);
  };
  const showStored = (): void => {
    typed.current = loadWork(name)?.text;
    setAnswer(loadWork(name));
    setVersion((count) => count + 1);
  };
  useLayoutEffect(() => {
    const follow = (): void => {
      if (loadWork(name)?.text !== typed.current) showStored();
      onOtherTab();
    };
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, []);
  return {
    answer,
    version,
    save,
    change(text) {
      save(text);
      setAnswer({ text });
    },
    replace(text) {
      save(text);
      showStored();
    },
  };
}
