export const logProgress = (text: string): void => console.error(text);
