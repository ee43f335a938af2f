import { expect, it } from "vitest";
import { announcePlan } from "./running-plans.js";

it("takes a plan as alone only if no other has ever run beside it", () => {
  {
    using first = announcePlan();
    expect(first.isAlone()).toBe(true);
    {
      using second = announcePlan();
      expect(second.isAlone()).toBe(false);
    }
    expect(first.isAlone()).toBe(false);
  }
  using next = announcePlan();
  expect(next.isAlone()).toBe(true);
});
