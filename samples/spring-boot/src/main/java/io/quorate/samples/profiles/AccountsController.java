package io.quorate.samples.profiles;

import io.quorate.RateLimitResult;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import java.security.Principal;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The service's HTTP interface. */
@RestController
class AccountsController {

    private final Accounts accounts;

    AccountsController(final Accounts accounts) {
        this.accounts = accounts;
    }

    @PutMapping("/users/{name}")
    ResponseEntity<Void> register(@PathVariable final String name, @RequestBody final Profile profile) {
        return ResponseEntity.status(accounts.register(name, profile) ? HttpStatus.CREATED : HttpStatus.CONFLICT).build();
    }

    @GetMapping("/users/{name}")
    ResponseEntity<Profile> profile(@PathVariable final String name) {
        return ResponseEntity.of(accounts.profile(name));
    }

    @PostMapping("/users/{name}/greetings")
    ResponseEntity<Void> greet(@PathVariable final String name) {
        final RateLimitResult result = accounts.tryToGreet(name);
        return result.allowed()
                ? ResponseEntity.noContent().build()
                : ResponseEntity.status(HttpStatus.TOO_MANY_REQUESTS).header("Retry-After", Long.toString(result.retryAfterSeconds())).build();
    }

    @GetMapping("/me")
    String me(final Principal user) {
        return user.getName();
    }

    @PostMapping("/visits")
    long countVisit() {
        return accounts.countVisit();
    }

    /** Tells the caller whether its write may have been applied. */
    @ExceptionHandler
    ResponseEntity<String> onFailure(final QuorateException failure) {
        final HttpStatus status = failure instanceof ValidationException ? HttpStatus.BAD_REQUEST : HttpStatus.SERVICE_UNAVAILABLE;
        return ResponseEntity.status(status).body(failure.outcome().name());
    }
}
