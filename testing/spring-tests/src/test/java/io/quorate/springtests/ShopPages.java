package io.quorate.springtests;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Email;
import java.io.File;
import java.io.Serializable;
import java.security.Principal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicReference;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.springframework.context.i18n.SimpleTimeZoneAwareLocaleContext;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.WebAttributes;
import org.springframework.ui.Model;
import org.springframework.validation.BindingResult;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.SessionAttributes;
import org.springframework.web.servlet.i18n.SessionLocaleResolver;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import org.springframework.web.servlet.view.RedirectView;

/** What applications do with sessions and locks, one page each. */
@RestController
class ShopPages {
    private final Shop.Cart cart;
    private final Shop.Checkout checkout;
    private final LockProvider locks;
    private final AtomicReference<SimpleLock> held = new AtomicReference<>();

    record Form(@Email String mail, Integer age) implements Serializable {}

    ShopPages(final Shop.Cart cart, final Shop.Checkout checkout, final LockProvider locks) {
        this.cart = cart;
        this.checkout = checkout;
        this.locks = locks;
    }

    private static Object valueOf(final String kind) {
        return switch (kind) {
            case "timestamp" -> Timestamp.valueOf("2020-01-02 03:04:05");
            case "own" -> new Form("a@b", 1);
            case "list" -> new ArrayList<>();
            case "file" -> new File("file");
            case "unserializable" -> Optional.empty();
            default -> kind;
        };
    }

    @GetMapping("/set")
    String set(final HttpSession session, final String kind) {
        try {
            session.setAttribute("a", valueOf(kind));
            return "set";
        } catch (final IllegalArgumentException e) {
            return e.getMessage().matches(".*(File is not allowed.*allowed-classes|must be Serializable.*Optional)")
                    ? "refused"
                    : e.getMessage();
        }
    }

    @GetMapping("/get")
    String get(final HttpSession session) {
        return String.valueOf(session.getAttribute("a"));
    }

    @GetMapping("/append")
    @SuppressWarnings("unchecked") // as applications write it
    String append(final HttpSession session) {
        return String.valueOf(((List<String>) session.getAttribute("a")).add("x"));
    }

    @GetMapping("/alias")
    String alias(final HttpSession session) {
        if (session.getAttribute("b") == null) {
            session.setAttribute("b", session.getAttribute("a"));
        }
        return session.getAttribute("b").toString();
    }

    @GetMapping("/id")
    String id(final HttpSession session) {
        return session.getId();
    }

    @GetMapping("/new-id")
    String changeId(final HttpServletRequest request) {
        return String.valueOf(request.getSession().getId().equals(request.changeSessionId()));
    }

    @GetMapping("/timeout")
    String timeout(final HttpSession session, final int seconds) {
        session.setMaxInactiveInterval(seconds);
        return "set";
    }

    @GetMapping("/invalidate")
    String invalidate(final HttpSession session) {
        final int before = Shop.ENDED_CARTS.get();
        session.invalidate();
        return "ended " + (Shop.ENDED_CARTS.get() - before);
    }

    @GetMapping("/cart")
    String addToCart(final String kind) {
        cart.items().add(valueOf(kind));
        return cart.items().toString();
    }

    /** It has no body, so Spring sets the cart again before the session is saved. */
    @GetMapping("/slow")
    void slow(final HttpServletRequest request, final String then) {
        cart.total();
        Visitor.askMeanwhile(request, then);
    }

    @GetMapping("/checkout")
    String checkout() {
        return checkout.summary();
    }

    @GetMapping("/form")
    RedirectView form(@Valid final Form form, final BindingResult errors, final RedirectAttributes next) {
        next.addFlashAttribute("errors", errors);
        return new RedirectView("/errors");
    }

    @GetMapping("/errors")
    String errors(final Model model) {
        return model.getAttribute("errors") instanceof BindingResult errors
                ? errors.getFieldErrors().stream()
                        .map(error -> error.getCode())
                        .sorted()
                        .toList()
                        .toString()
                : "none";
    }

    @GetMapping("/zone")
    String zone(final HttpServletRequest request, final HttpServletResponse response) {
        final Object before = request.getSession().getAttribute(SessionLocaleResolver.TIME_ZONE_SESSION_ATTRIBUTE_NAME);
        new SessionLocaleResolver()
                .setLocaleContext(
                        request,
                        response,
                        new SimpleTimeZoneAwareLocaleContext(Locale.FRANCE, TimeZone.getTimeZone("Europe/Paris")));
        return before instanceof TimeZone zone ? zone.getID() : "none";
    }

    @GetMapping("/me")
    String me(final Principal user) {
        return user.getName();
    }

    @GetMapping("/run-as")
    String runAs() {
        SecurityContextHolder.getContext()
                .setAuthentication(UsernamePasswordAuthenticationToken.authenticated("system", null, List.of()));
        return "set";
    }

    @GetMapping("/failure")
    String failure(final HttpSession session) {
        return failureIn(session).getMessage();
    }

    @GetMapping("/cause")
    String cause(final HttpSession session) {
        return failureIn(session).getCause().getMessage();
    }

    private static AuthenticationException failureIn(final HttpSession session) {
        return (AuthenticationException) session.getAttribute(WebAttributes.AUTHENTICATION_EXCEPTION);
    }

    @GetMapping("/lock")
    String lock() {
        return keep(locks.lock(new LockConfiguration(Instant.now(), "job", Duration.ofHours(1), Duration.ZERO)));
    }

    @GetMapping("/extend")
    String extend() {
        return keep(held.get().extend(Duration.ofHours(1), Duration.ZERO));
    }

    private String keep(final Optional<SimpleLock> lock) {
        lock.ifPresent(held::set);
        return lock.isPresent() ? "held" : "taken";
    }

    @GetMapping("/unlock")
    String unlock() {
        held.get().unlock();
        return "free";
    }

    @RestController
    @SessionAttributes("steps")
    static class Wizard {
        @ModelAttribute("steps")
        List<String> steps() {
            return new ArrayList<>();
        }

        @GetMapping("/slow-step")
        void slow(
                @ModelAttribute("steps") final List<String> steps,
                final HttpServletRequest request,
                final String then) {
            steps.set(0, "seen");
            Visitor.askMeanwhile(request, then);
        }

        @GetMapping("/wizard")
        RedirectView step(@ModelAttribute("steps") final List<String> steps) {
            steps.add("step");
            return new RedirectView("/step-" + steps.size());
        }
    }
}
